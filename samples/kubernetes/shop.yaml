# The shop as three pods, each with its own disk. To reuse this manifest, change the names, the image and the sizes. It
# needs the secret `shop-tls`, which `certificates.yaml` creates.
apiVersion: v1
kind: Service
metadata: {name: shop-nodes} # Lets pods discover each other, even before they are ready.
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: shop}
  ports: [{name: cluster, port: 7100}]
---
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
  maxUnavailable: 1 # Two of the three founders must stay up, so machines are drained one at a time.
  selector: {matchLabels: {app: shop}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shop}
spec:
  serviceName: shop-nodes
  replicas: 3
  # After a full outage, pods start without waiting for each other. Rollouts still replace one pod at a time.
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      terminationGracePeriodSeconds: 45 # preStop 5 s, request draining 5 s, leaveTimeout 15 s, takeover 15 s
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: shop}}
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: shop}}
      containers:
        - name: shop
          image: casty-shop:1
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: HOST
              value: $(POD).shop-nodes.$(NAMESPACE).svc
            - name: ZONE # Kubernetes 1.35 copies this label from the pod's machine. Without it, the value is empty.
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: SEEDS # The first three pods, which are also the first founders. Don't change them when you scale.
              value: >-
                shop-0.shop-nodes.$(NAMESPACE).svc:7100
                shop-1.shop-nodes.$(NAMESPACE).svc:7100
                shop-2.shop-nodes.$(NAMESPACE).svc:7100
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
          startupProbe: # Joining takes up to 30 s, and reading a large journal takes longer.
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
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: certificates, mountPath: /certificates, readOnly: true}
      volumes:
        - name: certificates
          secret: {secretName: shop-tls}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
