# Keeps Pods off a GPU Node until node-problem-detector reports that its GPUs work. See docs/api/nodegate.md.
# You need a custom plugin that sets this condition. Its check must exit with 1 if the GPUs work, and with 0 if they
# do not, because node-problem-detector sets a condition to True when a check fails.
# node-problem-detector, Node Feature Discovery and the driver's DaemonSet must all tolerate the taint. Add a
# toleration for this key to these Helm values, and keep their default entries:
#   GPU operator: daemonsets.tolerations, which covers the driver, and node-feature-discovery.worker.tolerations
#   node-problem-detector: tolerations
# Neither run nor compared with upstream manifests, so timeout is an estimate.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: gpu-ready
spec:
  clusterSelector:
    matchLabels: {gate-gpu-ready: enabled}
  nodeSelector:
    matchLabels: {example.com/accelerator: nvidia}
  taint: {key: readiness.k8s.io/gpu-not-ready}
  nodeConditions:
  - {type: nvidia.com/GPUReady, status: "True"}
  # Installing the driver can take longer than the default of 10 minutes. A timeout also opens a Node whose GPU has failed.
  timeout: 30m
  dryRun: true # Remove this line after you have checked the status.
