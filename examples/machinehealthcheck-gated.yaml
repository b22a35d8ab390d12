# Replaces a Machine whose Node has been gated for 20 minutes. See docs/api/nodegate.md.
# If the pool already has a MachineHealthCheck, add the entry of unhealthyMachineConditions to it instead.
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: my-cluster-gated
spec:
  clusterName: my-cluster
  selector:
    matchLabels: {cluster.x-k8s.io/deployment-name: my-cluster-md-0}
  checks:
    nodeStartupTimeoutSeconds: 1200 # Must be longer than your slowest host takes to join the cluster.
    unhealthyMachineConditions:
    # Must be longer than your agents take to start, and shorter than the timeout of the NodeGate.
    - {type: NodeGated, status: "True", timeoutSeconds: 1200}
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 1 # If several Nodes are gated, the agent is probably broken, not the hosts.
