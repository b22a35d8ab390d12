apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfig
metadata:
  annotations:
    5spot.finos.org/source-hash: 063493d617f5d298
  creationTimestamp: "2026-12-31T11:04:45Z"
  generation: 1
  labels:
    5spot.finos.org/scheduled-machine: worker
    cluster.x-k8s.io/cluster-name: prod
  managedFields:
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/source-hash: {}
        f:labels:
          .: {}
          f:5spot.finos.org/scheduled-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"bc5a8ebb-0f83-4982-b86d-d057ce82dd6f"}: {}
      f:spec: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-31T11:04:45Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"f34dd58b-4570-4b6b-9baa-c4d53ddfa218"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-31T11:04:47Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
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
        f:dataSecretName: {}
        f:initialization:
          .: {}
          f:dataSecretCreated: {}
    manager: host-provider
    operation: Update
    subresource: status
    time: "2026-12-31T11:04:47Z"
  name: worker
  namespace: team
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: worker
    uid: bc5a8ebb-0f83-4982-b86d-d057ce82dd6f
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: worker
    uid: f34dd58b-4570-4b6b-9baa-c4d53ddfa218
  resourceVersion: "737"
  uid: f7120200-443e-4c93-8973-9d60d280c88a
spec: {}
status:
  conditions:
  - lastTransitionTime: "2026-12-31T11:04:47Z"
    message: ""
    observedGeneration: 1
    reason: DataSecretAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T11:04:47Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  dataSecretName: worker
  initialization:
    dataSecretCreated: true
