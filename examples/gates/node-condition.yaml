# Keeps Pods off a GPU Node until node-problem-detector reports that its GPUs work. See docs/how-to/gate-nodes.md.
# You need a custom plugin that sets this condition. node-problem-detector and the DaemonSets that install the
# driver must tolerate the taint.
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
  timeout: 30m
  dryRun: true # Remove this line after you have checked the status.
