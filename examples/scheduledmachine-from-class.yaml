# A night host for the Cluster in cluster-from-class.yaml. See docs/how-to/clusterclasses.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: night
spec:
  clusterName: workload-2
  templatesFrom:
    machineDeployment: batch # The name of the pool in the Cluster's topology.
    labelsAndTaints: true
  schedule:
    timezone: Europe/Berlin
    windows:
    - {days: [mon-sun], start: "22:00", end: "06:00"}
  machineTemplate:
    labels:
      node.cluster.x-k8s.io/workload: night # Cluster API copies labels with this prefix to the Node.
  nodeTaints:
  - {key: shift, value: night, effect: NoSchedule}
