apiVersion: apps/v1
kind: Deployment
metadata:
  name: aether-guard
  namespace: aether-system
  labels:
    app.kubernetes.io/name: aether-guard
spec:
  # One replica is the leader. The other tracks the same state, so that it can take over at any time.
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: aether-guard
  # Replace one replica at a time, so that a full cluster has room for the new one.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aether-guard
        # Cluster API neither evicts this Pod nor waits for it when it drains a Node.
        cluster.x-k8s.io/drain: skip
    spec:
      serviceAccountName: aether-guard
      priorityClassName: aether-guard
      terminationGracePeriodSeconds: 10
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              # Images are built only for these architectures.
              - key: kubernetes.io/arch
                operator: In
                values: [amd64, arm64]
      tolerations:
      # The guard must run even if every Node has the startup taint, with any effect. It does not tolerate
      # all taints, because it would then be scheduled to cordoned and unreachable Nodes.
      - key: aether.io/agent-not-ready
        operator: Exists
      - key: node-role.kubernetes.io/control-plane
        operator: Exists
        effect: NoSchedule
      # Prefer separate nodes, but allow both replicas on the same node in a single-node cluster.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: aether-guard
        matchLabelKeys: [pod-template-hash]
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: aether-guard
        image: ghcr.io/5spot/aether-guard
        imagePullPolicy: IfNotPresent
        command: [/aether-guard]
        ports:
        - name: metrics
          containerPort: 8080
        - name: health
          containerPort: 8081
        readinessProbe:
          httpGet:
            port: health
            path: /readyz
        livenessProbe:
          httpGet:
            port: health
            path: /healthz
        resources:
          requests:
            # The request is also the share on a busy host, where the guard must be faster than the scheduler.
            cpu: 100m
            memory: 64Mi
          limits:
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        terminationMessagePolicy: FallbackToLogsOnError
---
# This PodDisruptionBudget allows every eviction. When the last workers are drained, for example at the
# end of a schedule window, no node is left for a replacement guard, and a stricter budget would block the
# drain forever. A new guard rebuilds nearly all of its state from the API server. The object is kept
# because users' patches may target it, and a patch without a matching object is rejected.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aether-guard
  namespace: aether-system
spec:
  maxUnavailable: 100%
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: aether-guard
---
# The guard's Pods are scheduled before all waiting workloads, but stop no running Pod. With a system priority
# class, a new replica would preempt a Pod in a full cluster, while the old replica is still terminating.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: aether-guard
value: 1000000000
preemptionPolicy: Never
description: Schedules Aether's guard first, without preempting other Pods.
