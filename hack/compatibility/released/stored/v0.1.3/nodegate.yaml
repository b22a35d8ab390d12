apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  annotations:
    5spot.finos.org/gated-clusters: shop=2026-12-29T06:39:31Z
  creationTimestamp: "2026-12-29T06:39:31Z"
  finalizers:
  - 5spot.finos.org/nodegate
  generation: 1
  name: cni
  namespace: default
  resourceVersion: "1273"
  uid: 85d06055-efb2-4a5c-8e36-f3981cde4c52
spec:
  clusterSelector: {}
  daemonSets:
  - name: cni
    namespace: kube-system
  gracePeriod: 30s
  maxGated: 20%
  taint:
    key: example.com/cni-not-ready
  timeout: 20m0s
status:
  clusters: 1
  conditions:
  - lastTransitionTime: "2026-12-29T06:39:32Z"
    message: 1 of 8 Nodes have the taint
    observedGeneration: 1
    reason: Active
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:39:32Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  gatedNodes: 1
  nodes: 8
  observedGeneration: 1
  problems:
  - cluster: shop
    message: DaemonSet kube-system/cni has no Pod on the Node
    node: gated
    reason: Gated
  unprotectedNodes: 0
