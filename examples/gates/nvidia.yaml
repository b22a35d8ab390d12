# Keeps Pods off a Node until NVIDIA's device plugin is ready on it. See docs/how-to/gate-nodes.md.
# Add a toleration for this key to the DaemonSet, and restrict the DaemonSet to GPU Nodes. Pods that request a
# GPU wait for the plugin even without a gate. The Pod has no readiness probe, so it is Ready as soon as it
# starts. minReadySeconds covers the time until it works.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: nvidia
spec:
  clusterSelector:
    matchLabels: {gate-nvidia: enabled}
  # Use a label that your GPU Nodes register with. Node Feature Discovery adds its labels too late.
  nodeSelector:
    matchLabels: {example.com/accelerator: nvidia}
  taint: {key: readiness.k8s.io/nvidia-not-ready}
  daemonSets:
  - {namespace: kube-system, name: nvidia-device-plugin-daemonset, minReadySeconds: 10}
  timeout: 30m # Installing the driver can take longer than the default of 10 minutes.
  dryRun: true # Remove this line after you have checked the status.
