apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  annotations:
    5spot.finos.org/gated-clusters: shop=2026-12-30T20:55:01Z
  creationTimestamp: "2026-12-30T20:55:01Z"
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
    time: "2026-12-30T20:55:01Z"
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
    manager: operations.test
    operation: Update
    time: "2026-12-30T20:55:01Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:clusterStatuses: {}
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
        f:unprotectedNodes: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-30T20:55:02Z"
  name: cni
  namespace: default
  resourceVersion: "919"
  uid: 1d13257f-3387-48fc-ade2-a5f0d65fee20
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
  - name: shop
    verdict:
      reason: Active
      severity: OK
  clusters: 1
  conditions:
  - lastTransitionTime: "2026-12-30T20:55:02Z"
    message: 0 of 3 Nodes have the taint
    observedGeneration: 1
    reason: Active
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T20:55:02Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  gatedNodes: 0
  nodes: 3
  observedGeneration: 1
  unprotectedNodes: 0
  verdict:
    basis: d1b37fd2
    message: 0 of 3 Nodes have the taint
    reason: Active
    severity: OK
