# Keeps at least five workers ready during office hours. At other times, Cluster Autoscaler removes the Nodes
# that are not needed, down to one. The schedule itself never deletes a Machine, because max does not change.
# The autoscaler can empty this pool by moving its Pods to the Node of a ScheduledMachine, which it never removes.
# When that Machine shuts down, the Pods wait for a new Node.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: warm-workers
spec:
  clusterName: my-cluster
  machineDeployment: md-0
  schedule:
    timezone: America/New_York
    windows: [{days: [mon-fri], start: "08:00", end: "18:00"}]
  inside: {min: 5, max: 20}
  outside: {min: 1, max: 20}
  startEarly: 10m
