# A GPU Machine that is reserved for workloads that tolerate its taints. See docs/api/scheduledmachine.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: gpu
  namespace: default
spec:
  clusterName: my-cluster
  schedule:
    timezone: Asia/Tokyo
    daysOfWeek: [mon-fri]
    hoursOfDay: ["8-19"]
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: my-cluster-worker}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: my-cluster-worker}   # Use a template that has a GPU.
  priority: 200                                             # Start before lower-priority Machines that are due at the same time.
  machineTemplate:
    labels:
      node.cluster.x-k8s.io/workload: gpu                   # Cluster API copies labels with this prefix to the Node.
  nodeTaints:
  # NoSchedule keeps off new Pods that do not tolerate the taint. Running Pods stay.
  - {key: nvidia.com/gpu, value: present, effect: NoSchedule}
  # NoExecute also evicts running Pods that do not tolerate the taint, including DaemonSet Pods.
  # kubectl 5spot preview -f names them, and the DaemonSets that need a toleration, such as the GPU's device plugin.
  - {key: dedicated, value: training, effect: NoExecute}
