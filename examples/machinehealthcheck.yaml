# Replaces the Machine of any ScheduledMachine in the Cluster if its Node fails while the schedule is active.
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: my-cluster-scheduled
spec:
  clusterName: my-cluster
  selector:
    matchExpressions:
    - {key: 5spot.finos.org/scheduled-machine, operator: Exists}
  checks:
    nodeStartupTimeoutSeconds: 1200     # Must be longer than your slowest host takes to join the cluster.
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 300}
    - {type: Ready, status: "False", timeoutSeconds: 300}
