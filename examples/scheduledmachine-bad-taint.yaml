# An invalid ScheduledMachine. The API server rejects it with a message for each mistake in nodeTaints.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: bad-taint
  namespace: default
spec:
  clusterName: my-cluster
  schedule: {daysOfWeek: [mon-fri], hoursOfDay: ["9-17"]}
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: my-cluster-worker}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: my-cluster-worker}
  nodeTaints:
  - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}   # Reserved prefix. Set a role as a label in spec.machineTemplate.
  - {key: node.kubernetes.io/unschedulable, effect: NoSchedule}        # The prefix is reserved for Kubernetes.
  - {key: workload, value: batch, effect: NoSchedule}
  - {key: workload, value: web, effect: NoSchedule}                    # Duplicate key and effect.
