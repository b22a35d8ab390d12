apiVersion: 5spot.finos.org/v1alpha1
kind: AetherAddon
metadata:
  creationTimestamp: "2026-12-27T21:16:16Z"
  finalizers:
  - 5spot.finos.org/aetheraddon
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:agent:
          .: {}
          f:healthPort: {}
          f:metricsPort: {}
        f:clusterSelector: {}
        f:deletionPolicy: {}
        f:guard:
          .: {}
          f:maxClosed: {}
    manager: _capture
    operation: Update
    time: "2026-12-27T21:16:16Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/aetheraddon": {}
    manager: manager
    operation: Update
    time: "2026-12-27T21:16:16Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:clusters: {}
        f:conditions:
          .: {}
          k:{"type":"ClustersReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ClustersSelected"}:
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
          k:{"type":"RolledOut"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyClusters: {}
        f:updatedClusters: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-27T21:16:23Z"
  name: aether
  namespace: default
  resourceVersion: "956"
  uid: 9f9d0972-4d77-40f6-ac55-15be6be6e320
spec:
  agent:
    healthPort: 19440
    metricsPort: 19441
  clusterSelector:
    matchLabels:
      aether: "yes"
  deletionPolicy: Delete
  guard:
    maxClosed: 10%
status:
  clusters: 1
  conditions:
  - lastTransitionTime: "2026-12-27T21:16:23Z"
    message: ""
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-27T21:16:23Z"
    message: ""
    observedGeneration: 1
    reason: ClustersReady
    status: "True"
    type: ClustersReady
  - lastTransitionTime: "2026-12-27T21:16:17Z"
    message: ""
    observedGeneration: 1
    reason: Selected
    status: "True"
    type: ClustersSelected
  - lastTransitionTime: "2026-12-27T21:16:23Z"
    message: 1 of 1 Clusters have what spec says
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: RolledOut
  - lastTransitionTime: "2026-12-27T21:16:16Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  observedGeneration: 1
  readyClusters: 1
  updatedClusters: 1
