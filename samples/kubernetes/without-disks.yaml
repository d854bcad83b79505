# The shop without disks: any number of pods that store their carts in one PostgreSQL database. It needs the secret
# `shop-database`, whose `url` is the JDBC URL with user and password.
apiVersion: v1
kind: Service
metadata: {name: shop} # Routes customers to a ready pod.
spec:
  selector: {app: shop}
  ports: [{name: http, port: 80, targetPort: http}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop}
spec:
  minAvailable: 1 # A single pod can serve all carts.
  selector: {matchLabels: {app: shop}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 3
  strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      terminationGracePeriodSeconds: 45 # preStop 5 s, request draining 5 s, leaveTimeout 15 s, takeover 15 s
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: shop}}
      containers:
        - name: shop
          image: casty-shop:1
          env:
            - name: DATABASE
              valueFrom: {secretKeyRef: {name: shop-database, key: url}}
            - {name: LOG_LEVEL, value: info}
            - {name: EVENTS_LEVEL, value: info}
            - name: JAVA_TOOL_OPTIONS # The rest of the memory is for threads, buffers and the JVM itself.
              value: -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -XX:+UseCompactObjectHeaders
          ports:
            - {name: http, containerPort: 8080}
            - {name: cluster, containerPort: 7100}
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 512Mi} # No CPU limit, because a throttled node may be declared dead.
          startupProbe: # Joining takes up to 30 s, and startup can take as long on a busy machine.
            httpGet: {path: /live, port: http}
            periodSeconds: 2
            failureThreshold: 90
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe: # Lenient, because a restart helps only if the disk has failed or the process hangs.
            httpGet: {path: /live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle: # Allows time for new requests to be routed to other pods.
            preStop: {sleep: {seconds: 5}}
