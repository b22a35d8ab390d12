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
      containers:
      - name: aether-agent
        args: [--cni-conflist-reassert=false]
