apiVersion: 5spot.finos.org/v1alpha1
kind: AetherInstallation
metadata:
  creationTimestamp: "2026-12-27T21:16:21Z"
  finalizers:
  - 5spot.finos.org/aetherinstallation
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: mesh
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:labels:
          .: {}
          f:cluster.x-k8s.io/cluster-name: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"286ae02e-47ed-498f-8bb9-13de5d67b832"}: {}
      f:spec:
        .: {}
        f:addonName: {}
        f:agent:
          .: {}
          f:healthPort: {}
          f:metricsPort: {}
        f:clusterName: {}
        f:deletionPolicy: {}
        f:guard:
          .: {}
          f:maxClosed: {}
        f:release: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-27T21:16:21Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/aetherinstallation": {}
    manager: manager
    operation: Update
    time: "2026-12-27T21:16:21Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:agents:
          .: {}
          f:desired: {}
          f:ready: {}
        f:conditions:
          .: {}
          k:{"type":"AgentsReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Applied"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"GuardReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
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
        f:observedGeneration: {}
        f:readyGeneration: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-27T21:16:23Z"
  name: mesh
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: mesh
    uid: 286ae02e-47ed-498f-8bb9-13de5d67b832
  resourceVersion: "954"
  uid: 16d2f79d-6714-477d-9c65-a3fe725bcac1
spec:
  addonName: aether
  agent:
    healthPort: 19440
    metricsPort: 19441
  clusterName: mesh
  deletionPolicy: Delete
  guard:
    maxClosed: 10%
  release: dev-b785d29c94
status:
  agents:
    desired: 2
    ready: 2
  conditions:
  - lastTransitionTime: "2026-12-27T21:16:23Z"
    message: ""
    observedGeneration: 1
    reason: Running
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-27T21:16:23Z"
    message: ""
    observedGeneration: 1
    reason: Running
    status: "True"
    type: AgentsReady
  - lastTransitionTime: "2026-12-27T21:16:23Z"
    message: ""
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-27T21:16:23Z"
    message: ""
    observedGeneration: 1
    reason: Running
    status: "True"
    type: GuardReady
  - lastTransitionTime: "2026-12-27T21:16:21Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  observedGeneration: 1
  readyGeneration: 1
