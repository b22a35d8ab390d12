apiVersion: 5spot.finos.org/v1alpha1
kind: AetherInstallation
metadata:
  creationTimestamp: "2026-12-21T13:09:35Z"
  finalizers:
  - 5spot.finos.org/aetherinstallation
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: my-cluster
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
          k:{"uid":"0ed635e4-0e12-4c2e-87c8-87be9a78a6c1"}: {}
      f:spec:
        .: {}
        f:addonName: {}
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
        f:clusterName: {}
        f:deletionPolicy: {}
        f:guard:
          .: {}
          f:replicas: {}
        f:images:
          .: {}
          f:agent: {}
        f:patches: {}
        f:release: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-21T13:09:35Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/aetherinstallation": {}
    manager: 5spot-in-process-1
    operation: Update
    time: "2026-12-21T13:09:35Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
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
    manager: 5spot-in-process-1
    operation: Update
    subresource: status
    time: "2026-12-21T13:09:36Z"
  name: my-cluster
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: my-cluster
    uid: 0ed635e4-0e12-4c2e-87c8-87be9a78a6c1
  resourceVersion: "591"
  uid: a3115e43-09e8-4fc2-9da5-cc12dbedd3ce
spec:
  addonName: aether
  agent:
    cniConfDir: /etc/cni/net.d
    conflistReassert: true
    resources:
      limits:
        memory: 64Mi
    tolerations:
    - operator: Exists
  clusterName: my-cluster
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
  release: dev-4b5271fe67
status:
  agents:
    desired: 1
    ready: 1
  conditions:
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 1
    reason: Running
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 1
    reason: Running
    status: "True"
    type: AgentsReady
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: Applied
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 1
    reason: Running
    status: "True"
    type: GuardReady
  - lastTransitionTime: "2026-12-21T13:09:35Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  observedGeneration: 1
  readyGeneration: 1
