apiVersion: v1
kind: Namespace
metadata:
  name: aether-system
  labels:
    # The agent needs hostPath volumes and the host network.
    pod-security.kubernetes.io/enforce: privileged
