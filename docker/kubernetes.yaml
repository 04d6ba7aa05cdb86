# Three members that tolerate the loss of one. Each has a volume, so leases survive a restart of all pods.
#
# First create the secrets carabiner-tls and carabiner-tokens with `carabiner init`, as the page "Kubernetes" of the
# documentation shows. Build the image from docker/Dockerfile, push it to your registry, and set image below.
# Clients reach the members at https://carabiner:8080 in the same namespace.
apiVersion: v1
kind: Service
metadata:
  name: carabiner
  labels: {app: carabiner}
spec:
  selector: {app: carabiner}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
# Gives each member a DNS name even before it is ready: members must find each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: carabiner-members
  labels: {app: carabiner}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: carabiner}
  ports:
    - {name: mesh, port: 5901}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: carabiner
  labels: {app: carabiner}
spec:
  serviceName: carabiner-members
  replicas: 3
  # Starts all pods at once: no member becomes ready before it has found the others, also after a restart of all.
  podManagementPolicy: Parallel
  # A rolling update stops the next pod only after the previous one has had time to become a voter again.
  minReadySeconds: 10
  selector:
    matchLabels: {app: carabiner}
  template:
    metadata:
      labels: {app: carabiner}
    spec:
      # After the 10 s of preStop, a graceful shutdown hands over the member's locks and vote in at most 25 s.
      terminationGracePeriodSeconds: 40
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        runAsUser: 10001
        runAsGroup: 10001
        # Lets the member write to a new volume. Later mounts leave the mode of its files alone.
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
      # Spreads the members across nodes, because members on one node fail together.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: carabiner}
      containers:
        - name: carabiner
          image: carabiner:0.6.0
          env:
            - name: CARABINER_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: CARABINER_CLUSTER_HOST
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: CARABINER_CLUSTER_NAME
              value: carabiner
            # One entry per member. Further replicas can join, but only these can form the cluster.
            - name: CARABINER_CLUSTER_JOIN
              value: carabiner-0.carabiner-members:5901,carabiner-1.carabiner-members:5901,carabiner-2.carabiner-members:5901
            - name: CARABINER_CLUSTER_RAFT
              value: '3'
            # Each pod has a certificate for its own name, in one file with the key.
            - name: CARABINER_CLUSTER_TLS_CERTIFICATE
              value: /etc/carabiner/tls/$(CARABINER_NAME).pem
            - name: CARABINER_CLUSTER_TLS_KEY
              value: /etc/carabiner/tls/$(CARABINER_NAME).pem
            - name: CARABINER_CLUSTER_TLS_CA
              value: /etc/carabiner/tls/ca.pem
            # Every certificate of this CA is a member, so never sign a client with it.
            - name: CARABINER_CLUSTER_TLS_NAMES
              value: '*'
            - name: CARABINER_DATA_DIR
              value: /var/lib/carabiner
            - name: CARABINER_HTTP_HOST
              value: 0.0.0.0
            - name: CARABINER_HTTP_TLS_CERTIFICATE
              value: /etc/carabiner/tls/$(CARABINER_NAME).pem
            - name: CARABINER_HTTP_TLS_KEY
              value: /etc/carabiner/tls/$(CARABINER_NAME).pem
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # The names of the service, which the certificates must have too. Members reject any other Host.
            - name: CARABINER_HTTP_NAMES
              value: carabiner,carabiner.$(NAMESPACE),carabiner.$(NAMESPACE).svc,carabiner.$(NAMESPACE).svc.cluster.local
            - name: CARABINER_AUTH_MODE
              value: tokens
            - name: CARABINER_AUTH_TOKENS
              value: /etc/carabiner/tokens/tokens.yaml
          ports:
            - {name: http, containerPort: 8080}
            - {name: mesh, containerPort: 5901}
          # Gives the pod that was replaced before this one time to become a voter again. The member works on meanwhile.
          # Evictions ignore minReadySeconds, and so do updates of parallel pods before Kubernetes 1.34.
          lifecycle:
            preStop:
              exec: {command: [sleep, '10']}
          # The probes run in the container, because httpGet cannot present a client certificate.
          # On a busy node, Java can need minutes to start. The liveness probe would kill it after one.
          startupProbe:
            exec: {command: [carabiner-probe, live]}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          readinessProbe:
            exec: {command: [carabiner-probe, ready]}
            periodSeconds: 2
            timeoutSeconds: 3
          livenessProbe:
            exec: {command: [carabiner-probe, live]}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Half of the memory is heap, which must be at least 16 times locks.memory (32 MiB).
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          # A member writes only to its volume. It has no emptyDir, which `kubectl drain` would not delete without a flag.
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/carabiner}
            - {name: tokens, mountPath: /etc/carabiner/tokens, readOnly: true}
            - {name: tls, mountPath: /etc/carabiner/tls, readOnly: true}
      volumes:
        - name: tokens
          secret: {secretName: carabiner-tokens}
        - name: tls
          secret: {secretName: carabiner-tls}
  # Claims from the default storage class. They outlive the pods and this StatefulSet.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        # A member needs 6 times locks.memory (32 MiB) plus 576 MiB at most.
        resources:
          requests: {storage: 1Gi}
---
# Kubernetes may evict one member at a time, so that the quorum holds.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: carabiner
  labels: {app: carabiner}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: carabiner}
---
# Anyone can reach the gateway. Only members can reach the other ports, because Hazelcast's has no TLS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: carabiner
  labels: {app: carabiner}
spec:
  podSelector:
    matchLabels: {app: carabiner}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {protocol: TCP, port: http}
    - from:
        - podSelector:
            matchLabels: {app: carabiner}
