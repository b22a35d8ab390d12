apiVersion: 5spot.finos.org/v1alpha1
kind: AetherAddon
metadata:
  creationTimestamp: "2026-12-21T13:09:33Z"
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
          f:cniConfDir: {}
          f:conflistReassert: {}
          f:resources:
            .: {}
            f:limits:
              .: {}
              f:memory: {}
          f:tolerations: {}
        f:clusterSelector: {}
        f:deletionPolicy: {}
        f:guard:
          .: {}
          f:replicas: {}
        f:images:
          .: {}
          f:agent: {}
        f:patches: {}
        f:rollout:
          .: {}
          f:maxClusters: {}
    manager: recorder.test
    operation: Update
    time: "2026-12-21T13:09:33Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/aetheraddon": {}
    manager: 5spot-in-process-1
    operation: Update
    time: "2026-12-21T13:09:35Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:clusters: {}
        f:conditions:
          .: {}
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
    manager: 5spot-in-process-1
    operation: Update
    subresource: status
    time: "2026-12-21T13:09:37Z"
  name: aether
  namespace: default
  resourceVersion: "598"
  uid: ef977efd-ece0-4324-848f-67f9f3ace722
spec:
  agent:
    cniConfDir: /etc/cni/net.d
    conflistReassert: true
    resources:
      limits:
        memory: 64Mi
    tolerations:
    - operator: Exists
  clusterSelector:
    matchLabels:
      aether: "yes"
  deletionPolicy: Delete
  guard:
    replicas: 3
  images:
    agent: registry.example.com/aether-agent:v0.1.0
  patches:
  - patch: |
      [{"op": "remove", "path": "/spec/minReadySeconds"}]
    target:
      kind: DaemonSet
  rollout:
    maxClusters: 2
status:
  clusters: 1
  conditions:
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 1
    reason: ClustersReady
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-21T13:09:35Z"
    message: ""
    observedGeneration: 1
    reason: Selected
    status: "True"
    type: ClustersSelected
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: 1 of 1 Clusters have what spec says
    observedGeneration: 1
    reason: RolledOut
    status: "True"
    type: RolledOut
  - lastTransitionTime: "2026-12-21T13:09:35Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  observedGeneration: 1
  readyClusters: 1
  updatedClusters: 1
