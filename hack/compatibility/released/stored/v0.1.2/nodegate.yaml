apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  annotations:
    5spot.finos.org/gated-clusters: shop=2026-12-28T12:36:14Z
  creationTimestamp: "2026-12-28T12:36:14Z"
  finalizers:
  - 5spot.finos.org/nodegate
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/gated-clusters: {}
        f:finalizers:
          .: {}
          v:"5spot.finos.org/nodegate": {}
    manager: manager
    operation: Update
    time: "2026-12-28T12:36:14Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterSelector: {}
        f:daemonSets: {}
        f:gracePeriod: {}
        f:maxGated: {}
        f:taint:
          .: {}
          f:key: {}
    manager: store.test
    operation: Update
    time: "2026-12-28T12:36:14Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:clusters: {}
        f:conditions:
          .: {}
          k:{"type":"Paused"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Ready"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:gatedNodes: {}
        f:nodes: {}
        f:observedGeneration: {}
        f:problems: {}
        f:unprotectedNodes: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-28T12:36:24Z"
  name: cni
  namespace: default
  resourceVersion: "1075"
  uid: 17b4e929-32c7-4db1-ae17-71c98493bdb6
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
  clusters: 1
  conditions:
  - lastTransitionTime: "2026-12-28T12:36:14Z"
    message: 1 of 4 Nodes have the taint
    observedGeneration: 1
    reason: Active
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-28T12:36:14Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  gatedNodes: 1
  nodes: 4
  observedGeneration: 1
  problems:
  - cluster: shop
    message: DaemonSet kube-system/cni has no Pod on the Node
    node: gated
    reason: Gated
  unprotectedNodes: 0
