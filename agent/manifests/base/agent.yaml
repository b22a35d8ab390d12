apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: aether-agent
  namespace: aether-system
  labels:
    app.kubernetes.io/name: aether-agent
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: aether-agent
  updateStrategy:
    type: RollingUpdate
    # Stop the old agent first. A second agent would preempt a running Pod on every Node that is full.
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 10%
  # Wait long enough to notice a new agent that crashes after its start, before the next Nodes are updated.
  minReadySeconds: 5
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aether-agent
    spec:
      serviceAccountName: aether-agent
      priorityClassName: system-node-critical
      # Pod networking depends on the agent, so the agent must not depend on the Pod network or on cluster DNS.
      hostNetwork: true
      dnsPolicy: Default
      # Long enough to finish the CNI requests that are in progress.
      terminationGracePeriodSeconds: 10
      nodeSelector:
        kubernetes.io/os: linux
      # The guard does not taint Nodes that this affinity excludes, and removes its taint from them.
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              # Images are built only for these architectures.
              - key: kubernetes.io/arch
                operator: In
                values: [amd64, arm64]
              # AWS Fargate and virtual nodes, such as Azure's, cannot run DaemonSet Pods.
              - key: eks.amazonaws.com/compute-type
                operator: NotIn
                values: [fargate]
              - key: type
                operator: NotIn
                values: [virtual-kubelet]
      tolerations:
      # Tolerate the startup taint with any effect. The agent removes it once it is Ready.
      - key: aether.io/agent-not-ready
        operator: Exists
      # Tolerate all other taints too. Every node that runs Pods needs an agent, including control plane
      # nodes, nodes that are not Ready yet, and nodes tainted by a ScheduledMachine.
      - operator: Exists
      securityContext:
        seccompProfile:
          type: RuntimeDefault
        # If SELinux is enforcing, the default container type cannot write to the host's CNI directories.
        seLinuxOptions:
          type: spc_t
          level: s0
      initContainers:
      - name: cni-install
        image: ghcr.io/5spot/aether-agent
        imagePullPolicy: IfNotPresent
        command: [/cni-install]
        args: [install]
        resources: &resources
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
            memory: 128Mi
        securityContext: &security
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
            # The CNI directories and configuration files may belong to a user other than root. These
            # capabilities are needed to write to them and to preserve their owner.
            add: [CHOWN, DAC_OVERRIDE]
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - name: cni-conf
          mountPath: /host/etc/cni/net.d
        - name: cni-bin
          mountPath: /host/opt/cni/bin
      containers:
      - name: aether-agent
        image: ghcr.io/5spot/aether-agent
        imagePullPolicy: IfNotPresent
        command: [/aether-agent]
        env:
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        # An AetherAddon sets this to "true". Its manager stands in for the guard, so the alert AetherGuardMissing is off.
        - name: AETHER_MANAGED
          value: "false"
        # Probe every second, because the Node stays tainted until the agent is Ready. The agent repairs
        # its files within the default threshold of three failures, so a repair does not make it unready.
        readinessProbe:
          httpGet:
            host: 127.0.0.1
            port: 9441
            path: /readyz
          periodSeconds: 1
        livenessProbe:
          httpGet:
            host: 127.0.0.1
            port: 9441
            path: /healthz
          periodSeconds: 10
          timeoutSeconds: 5
        resources: *resources
        securityContext: *security
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - name: cni-conf
          mountPath: /host/etc/cni/net.d
        - name: cni-bin
          mountPath: /host/opt/cni/bin
        - name: run
          mountPath: /run/aether
        # Container runtimes refer to Pod network namespaces by this path. Mount propagation ensures that
        # a namespace unmounted on the host is also unmounted in this container.
        - name: netns
          mountPath: /var/run/netns
          mountPropagation: HostToContainer
          readOnly: true
        # The agent queries the container runtime for the CNI configuration in use. All of /run is mounted
        # because the runtime recreates its socket on restart, and the path varies by distribution.
        - name: runtimes
          mountPath: /host/run
          mountPropagation: HostToContainer
          readOnly: true
      volumes:
      - name: cni-conf
        hostPath:
          path: /etc/cni/net.d
          type: DirectoryOrCreate
      - name: cni-bin
        hostPath:
          path: /opt/cni/bin
          type: DirectoryOrCreate
      - name: run
        hostPath:
          path: /run/aether
          type: DirectoryOrCreate
      - name: netns
        hostPath:
          path: /var/run/netns
          type: DirectoryOrCreate
      - name: runtimes
        hostPath:
          path: /run
          type: Directory
