# Keeps Pods off the Node "first" while its condition AgentReady is not True. See docs/how-to/gate-nodes.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: first
spec:
  clusterSelector:
    matchLabels: {gate-first: enabled}
  nodeSelector:
    matchLabels: {kubernetes.io/hostname: first}
  taint: {key: example.com/agent-not-ready}
  nodeConditions:
  - {type: AgentReady, status: "True"}
  gracePeriod: 1s
