apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: aether-agent
  namespace: aether-system
spec:
  updateStrategy:
    # Stop the old agent first. Otherwise it would restore the plugin.
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 100%
  template:
    spec:
      initContainers:
      - name: cni-install
        args: [uninstall]
        # On a node with CRI-O's socket, the uninstall leaves a no-op plugin. The agent has the same mount.
        volumeMounts:
        - name: runtimes
          mountPath: /host/run
          mountPropagation: HostToContainer
          readOnly: true
      containers:
      - name: aether-agent
        args: [--cni-conflist-reassert=false]
        # The agent must become Ready and remove the startup taint, even if its mesh is broken or gone.
        env:
        - name: AETHER_UNINSTALL
          value: "true"
      # This entry merges with the base's volume. If a patch has removed that volume, the entry defaults to an
      # emptyDir, so that the DaemonSet stays valid.
      volumes:
      - name: runtimes
