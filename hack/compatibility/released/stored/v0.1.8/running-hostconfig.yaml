apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfig
metadata:
  annotations:
    5spot.finos.org/source-hash: d072df0600e2e59d
    5spot.finos.org/source-template: '{"owner":"f19714b4-93b9-4132-8963-b773fd885264","apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","version":"47e09719-4639-4bdb-af2f-5e36996a3f1b/1","hash":"74234e98afe7498f"}'
    cluster.x-k8s.io/cloned-from-groupkind: HostConfigTemplate.bootstrap.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: gpu
  creationTimestamp: "2027-01-01T20:02:59Z"
  generation: 1
  labels:
    5spot.finos.org/scheduled-machine: worker
    cluster.x-k8s.io/cluster-name: shop
  managedFields:
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/source-hash: {}
          f:5spot.finos.org/source-template: {}
          f:cluster.x-k8s.io/cloned-from-groupkind: {}
          f:cluster.x-k8s.io/cloned-from-name: {}
        f:labels:
          .: {}
          f:5spot.finos.org/scheduled-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"f19714b4-93b9-4132-8963-b773fd885264"}: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-01T20:02:59Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"c3b5f9bc-d077-468c-ad63-343d58894415"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-01T20:03:00Z"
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
    time: "2027-01-01T20:03:01Z"
  name: worker
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: worker
    uid: f19714b4-93b9-4132-8963-b773fd885264
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: worker
    uid: c3b5f9bc-d077-468c-ad63-343d58894415
  resourceVersion: "1124"
  uid: f4ea4e13-0ae2-41e4-a4c4-0f7b10912620
status:
  conditions:
  - lastTransitionTime: "2027-01-01T20:03:01Z"
    message: ""
    observedGeneration: 1
    reason: DataSecretAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T20:03:00Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  dataSecretName: worker
  initialization:
    dataSecretCreated: true
