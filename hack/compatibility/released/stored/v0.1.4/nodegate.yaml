apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  annotations:
    5spot.finos.org/gated-clusters: shop=2026-12-30T03:52:41Z
  creationTimestamp: "2026-12-30T03:52:41Z"
  finalizers:
  - 5spot.finos.org/nodegate
  generation: 1
  name: cni
  namespace: default
  resourceVersion: "1386"
  uid: 20ec8fd1-4dbd-4a36-848c-48076db3d0cb
spec:
  clusterSelector: {}
  daemonSets:
  - name: cni
    namespace: kube-system
  gracePeriod: 30s
  maxGated: 20%
  taint:
    key: example.com/cni-not-ready
status:
  clusterStatuses:
  - gatedNodes: 1
    name: shop
    reason: Gated
    since: "2026-12-30T03:52:41Z"
  clusters: 1
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:41Z"
    message: 1 of 11 Nodes have the taint
    observedGeneration: 1
    reason: Active
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:52:41Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  gatedNodes: 1
  nodes: 11
  observedGeneration: 1
  problems:
  - cluster: shop
    message: DaemonSet kube-system/cni has no Pod on the Node
    node: gated
    reason: Gated
    since: "2026-12-30T03:52:41Z"
  unprotectedNodes: 0
