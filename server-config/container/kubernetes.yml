# A headquarters of three nodes behind an Ingress, each with its own PostgreSQL. It needs Kubernetes 1.29 or newer. Edit the values that
# are marked CHANGE, and run this in this folder:
#
#   kubectl create namespace parley && kubectl config set-context --current --namespace=parley
#   kubectl create secret generic parley --from-env-file=<(for name in cluster admin database backup; do echo "$name=$(openssl rand -hex 24)"; done)
#   kubectl create secret generic parley-tls --from-file=tls.crt --from-file=tls.key --from-file=ca.crt
#   kubectl create secret tls parley-public --cert=public.crt --key=public.key
#   kubectl create configmap parley-postgresql --from-file=../postgresql
#   kubectl apply -f kubernetes.yml
#
# The key "backup" of the secret parley encrypts the backups. Keep a copy outside the cluster, because no restore works without it.
#
# public.crt is for the Ingress's host. tls.crt is from your own authority ca.crt, for parley, parley.parley.svc and
# *.parley-nodes.parley.svc. Sites and browsers then use https://HOST/parley/, and pods use https://parley:8443/parley/.
#
# After changing tls.crt or admin's password, run kubectl rollout restart statefulset/parley. The databases keep their first password.
# Rotate the key "cluster" as src/docs/guides/operating.md says, with such a restart after each step, because Kubernetes updates files with a delay.

# The annotations are those of the retired ingress-nginx. Traefik 3.7 reads them with these options:
#
#   --providers.kubernetesingressnginx.upstreamkeepalivetimeout=15        a node may close an idle connection after 20 s
#   --entrypoints.websecure.transport.respondingtimeouts.readtimeout=1h   by default an upload must end within a minute
#
# Any controller must pass on the Host header and the percent-encoding of paths. It must also see the callers' addresses, for example by
# externalTrafficPolicy: Local. Otherwise all callers share one node, and one limit on wrong passwords.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: parley
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
    nginx.ingress.kubernetes.io/proxy-ssl-verify: "on"
    nginx.ingress.kubernetes.io/proxy-ssl-name: parley
    # The first part is the namespace.
    nginx.ingress.kubernetes.io/proxy-ssl-secret: parley/parley-tls
    # Logins work at every node, but the page and the command expect to read what they have just written. Neither sends cookies.
    nginx.ingress.kubernetes.io/upstream-hash-by: $remote_addr
    # The controller must not repeat a write that may have taken effect.
    nginx.ingress.kubernetes.io/proxy-next-upstream: "off"
    # The longest wait for a response is ten minutes. A site's polls and the pauses in event streams are much shorter.
    nginx.ingress.kubernetes.io/proxy-read-timeout: "900"
    # Events, states and imports are streamed, and a node limits the body of each route itself.
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
spec:
  ingressClassName: nginx # CHANGE: a class whose controller is k8s.io/ingress-nginx, also with Traefik
  tls:
    - hosts: [hq.example.org] # CHANGE
      secretName: parley-public
  rules:
    - host: hq.example.org # CHANGE
      http:
        paths:
          - path: /parley
            pathType: Prefix
            backend:
              service:
                name: parley
                port: {name: https}
---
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
# The nodes' own port is for nodes alone. The pods of this namespace and the Ingress controller may call the API.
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
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: traefik} # CHANGE: the controller's namespace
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
# PostgreSQL's image runs this once, on an empty volume.
apiVersion: v1
kind: ConfigMap
metadata:
  name: parley-initdb
data:
  init.sql: |
    \i /etc/parley/parley.sql
    \getenv password POSTGRES_PASSWORD
    ALTER ROLE parley PASSWORD :'password';
    -- The node knows that password, so the superuser may log in only inside the database's container.
    ALTER ROLE postgres PASSWORD NULL;
    \! echo "include '/etc/parley/parley.conf'" >> "$PGDATA/postgresql.conf"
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
      terminationGracePeriodSeconds: 90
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
      initContainers:
        # As a sidecar, the database starts before its node and stops after it. It listens only on the pod's loopback address.
        - name: postgresql
          image: docker.io/library/postgres:17.12-trixie
          restartPolicy: Always
          env:
            # PostgreSQL must own its folder, and the volume's top folder is root's.
            - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
            - {name: POSTGRES_INITDB_ARGS, value: --auth-host=scram-sha-256}
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: parley, key: database}
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 1Gi}
          securityContext:
            # The image's user postgres.
            runAsUser: 999
            runAsGroup: 999
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          # It answers over TCP only once init.sql has run.
          startupProbe:
            exec: {command: [pg_isready, --host=127.0.0.1]}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
          volumeMounts:
            - {name: database, mountPath: /var/lib/postgresql/data}
            - {name: initdb, mountPath: /docker-entrypoint-initdb.d, readOnly: true}
            - {name: postgresql, mountPath: /etc/parley, readOnly: true}
        # Finishes erasures at night. That locks the node's log, so parley-0 takes 01:00 UTC, parley-1 takes 02:00, and so on.
        - name: wipe
          image: docker.io/library/postgres:17.12-trixie
          restartPolicy: Always
          command: [bash, /etc/parley/wipe-nightly.sh]
          env:
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef: {name: parley, key: database}
          resources:
            requests: {cpu: 10m, memory: 16Mi}
            limits: {memory: 64Mi}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: postgresql, mountPath: /etc/parley, readOnly: true}
      containers:
        - name: parley
          image: registry.example.org/parley:2.0.0-SNAPSHOT # CHANGE: built with --build-arg DATABASE=postgresql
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
            - {name: PARLEY_HTTP_HOSTS, value: "hq.example.org,parley,parley.$(NAMESPACE).svc"} # CHANGE
            - {name: PARLEY_HTTP_ADVERTISED, value: "https://$(POD).parley-nodes.$(NAMESPACE).svc:8443"}
            - {name: PARLEY_HTTP_PUBLIC_URL, value: "https://hq.example.org/parley"} # CHANGE
            # Any pod in this range that the network policy admits can claim another caller's address, so keep it small.
            - {name: PARLEY_HTTP_PROXIES, value: 10.244.0.0/16} # CHANGE: the range of the controller's pods
            - {name: PARLEY_BACKUP_FOLDER, value: /backups}
            - {name: PARLEY_BACKUP_CONTINUOUS, value: "true"}
            - {name: PARLEY_BACKUP_PASSPHRASE_FILE, value: /run/parley/secrets/backup}
            - {name: PARLEY_ERASURE_DEADLINE, value: 2d}
            - {name: PARLEY_CLUSTER_SECRET_FILE, value: /run/parley/secrets/cluster}
            - {name: PARLEY_ADMIN_PASSWORD_FILE, value: /run/parley/secrets/admin}
            - {name: PARLEY_DB_URL, value: "jdbc:postgresql://127.0.0.1/parley"}
            - name: PARLEY_DB_PASSWORD
              valueFrom:
                secretKeyRef: {name: parley, key: database}
          ports:
            - {name: https, containerPort: 8443}
            - {name: nodes, containerPort: 5701}
          resources:
            requests: {cpu: 500m, memory: 1280Mi}
            limits: {memory: 1536Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          # The controller needs a moment to learn that the pod is stopping.
          lifecycle:
            preStop:
              exec: {command: [sleep, "5"]}
          # Only the migration or restore of a large database takes longer. Raise this limit and START for that start.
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
            - {name: scratch, mountPath: /var/lib/parley/data}
            - {name: backups, mountPath: /backups}
            - {name: secrets, mountPath: /run/parley/secrets, readOnly: true}
            - {name: tls, mountPath: /run/parley/tls, readOnly: true}
      volumes:
        # All that a node must keep is in its database, including its signing key.
        - name: scratch
          emptyDir: {}
        - name: initdb
          configMap: {name: parley-initdb}
        - name: postgresql
          configMap: {name: parley-postgresql}
        # The files of a secret belong to root and the fsGroup. A node refuses the default mode, 0644.
        - name: secrets
          secret: {secretName: parley, defaultMode: 0440}
        - name: tls
          secret: {secretName: parley-tls, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        # Not "data", so that Kubernetes refuses to replace a StatefulSet that has H2 databases there with empty nodes.
        name: database
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
    - metadata: {name: backups}
      spec:
        storageClassName: backups # CHANGE: a class on other disks than the databases
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 40Gi}
