# Keeps Pods off a Node until NVIDIA's device plugin is ready on it. See docs/how-to/gate-nodes.md.
# Add a toleration for this key to the DaemonSet, and restrict the DaemonSet to GPU Nodes. Pods that request a
# GPU wait for the plugin even without a gate. The Pod has no readiness probe, so it is Ready as soon as it
# starts. Set minReadySeconds on the DaemonSet to wait longer.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: nvidia
spec:
  clusterSelector:
    matchLabels: {gate-nvidia: enabled}
  taint: {key: readiness.k8s.io/nvidia-not-ready}
  daemonSets:
  - {namespace: kube-system, name: nvidia-device-plugin-daemonset}
  dryRun: true # Remove this line after you have checked the status.
