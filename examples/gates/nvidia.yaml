# Keeps Pods off a Node until NVIDIA's device plugin is ready on it. See docs/api/nodegate.md.
# The plugin, Node Feature Discovery and the driver's DaemonSet must all tolerate the taint. Add a toleration for
# this key to these Helm values, and keep their default entries:
#   GPU operator: daemonsets.tolerations, which covers the driver, and node-feature-discovery.worker.tolerations
#   Device plugin chart: tolerations and nfd.worker.tolerations
# With a chart, adjust the DaemonSet's namespace and name. Pods that request a GPU wait for the plugin even without
# a gate. The Pod has no readiness probe, so minReadySeconds covers the time until it works.
# Compared with the manifests of v0.19.2, and commit a22dbf6 of the GPU operator, but not run.
# minReadySeconds and timeout are estimates. Increase them for slow hosts.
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
  # Installing the driver can take longer than the default of 10 minutes. A timeout also opens a Node whose GPU has failed.
  timeout: 30m
  dryRun: true # Remove this line after you have checked the status.
