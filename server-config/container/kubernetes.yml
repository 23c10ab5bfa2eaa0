# Three nodes in Kubernetes, each with an H2 database on a volume of its own. First, in the namespace:
#
#   kubectl create secret generic parley --from-file=cluster=<(openssl rand -hex 24 | tr -d '\n') --from-file=admin=<(openssl rand -hex 12 | tr -d '\n')
#   kubectl create secret tls parley-tls --cert=tls.crt --key=tls.key      # or by cert-manager
#   kubectl apply -f kubernetes.yml
#
# The certificate is for parley, parley.NAMESPACE.svc and *.parley-nodes.NAMESPACE.svc, where NAMESPACE is yours.
#
# Others reach it at https://parley:8443/parley/. Its pods are renewed one by one, by kubectl rollout restart statefulset/parley: after
# another certificate or setting, too. Another cluster secret takes three such rounds, with these lines in the key "cluster": the old and the
# new one; the new and the old one; the new one. With the new one at once, old and new pods would be two clusters.

# The names by which the nodes find one another, before they are ready, and by which a client reaches one particular node.
apiVersion: v1
kind: Service
metadata:
  name: parley-nodes
  labels: {app.kubernetes.io/name: parley}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: parley}
  ports:
    - {name: nodes, port: 5701}
    - {name: https, port: 8443}
---
# For clients: any node that is ready. The Java client learns each node's own address from here.
apiVersion: v1
kind: Service
metadata:
  name: parley
  labels: {app.kubernetes.io/name: parley}
spec:
  selector: {app.kubernetes.io/name: parley}
  ports:
    - {name: https, port: 8443}
---
# The nodes' own port is for nodes alone. Who may call the API: pods of this namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: parley
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: parley}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: parley}
      ports:
        - {port: 5701}
    - from:
        - podSelector: {}
      ports:
        - {port: 8443}
---
# Maintenance of machines takes one node at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: parley
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: parley}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: parley
  labels: {app.kubernetes.io/name: parley}
spec:
  serviceName: parley-nodes
  replicas: 3
  # No node needs another one to start.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: parley}
  template:
    metadata:
      labels: {app.kubernetes.io/name: parley}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: parley}
      containers:
        - name: parley
          # The image that server-config/wildfly/Containerfile makes, in your registry.
          image: registry.example.org/parley:latest
          # The node's id is the name of its pod: parley-0, parley-1, parley-2.
          env:
            - {name: HEAP, value: 512m}
            - {name: PARLEY_HAZELCAST_MEMBERS, value: "dns:parley-nodes"}
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            # The names by which clients call any node, and the address of this one.
            - {name: PARLEY_HTTP_HOSTS, value: "parley,parley.$(NAMESPACE).svc"}
            - {name: PARLEY_HTTP_ADVERTISED, value: "https://$(POD).parley-nodes.$(NAMESPACE).svc:8443"}
            - {name: PARLEY_DB_SYNC, value: "true"}
            - name: PARLEY_CLUSTER_SECRET
              valueFrom:
                secretKeyRef: {name: parley, key: cluster}
            - name: ADMIN_PASSWORD
              valueFrom:
                secretKeyRef: {name: parley, key: admin}
          ports:
            - {name: https, containerPort: 8443}
            - {name: nodes, containerPort: 5701}
          resources:
            requests: {cpu: 500m, memory: 1280Mi}
            limits: {memory: 1536Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          # Only the migration of a large database takes longer. Raise this limit for that start.
          startupProbe:
            exec: {command: [/parley/health.sh, started]}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 60
          readinessProbe:
            exec: {command: [/parley/health.sh, ready]}
            periodSeconds: 5
            timeoutSeconds: 10
          livenessProbe:
            exec: {command: [/parley/health.sh, live]}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          volumeMounts:
            - {name: data, mountPath: /var/lib/parley/data}
            - {name: tls, mountPath: /run/parley/tls, readOnly: true}
      volumes:
        - name: tls
          secret: {secretName: parley-tls, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
