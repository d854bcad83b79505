# A PostgreSQL server for trying `without-disks.yaml`. It has no standby or backup, so don't use it in production.
apiVersion: v1
kind: Service
metadata: {name: database}
spec:
  selector: {app: database}
  ports: [{port: 5432}]
---
apiVersion: v1
kind: Secret
metadata: {name: shop-database}
stringData:
  url: jdbc:postgresql://database/shop?user=shop&password=only-for-trying
  password: only-for-trying
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database}
spec:
  serviceName: database
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      containers:
        - name: postgres
          image: postgres:18
          env:
            - {name: POSTGRES_USER, value: shop} # The database has the same name.
            - name: POSTGRES_PASSWORD
              valueFrom: {secretKeyRef: {name: shop-database, key: password}}
          ports: [{containerPort: 5432}]
          resources:
            requests: {cpu: 250m, memory: 512Mi}
          readinessProbe:
            tcpSocket: {port: 5432}
            periodSeconds: 2
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
