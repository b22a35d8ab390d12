apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfig
metadata:
  annotations:
    5spot.finos.org/source-hash: f4a82664a8a67773
    5spot.finos.org/source-template: '{"owner":"b264f3f0-94d5-44d7-9fec-06e123c08d77","apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","version":"19ad9dc8-f06e-4726-8ae9-f7cfe1de755a/1","hash":"861e0aacdb7f76a2"}'
    cluster.x-k8s.io/cloned-from-groupkind: HostConfigTemplate.bootstrap.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: from-class-batch-cxhrw
  creationTimestamp: "2027-01-03T04:23:09Z"
  generation: 1
  labels:
    5spot.finos.org/scheduled-machine: night
    cluster.x-k8s.io/cluster-name: from-class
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
          k:{"uid":"b264f3f0-94d5-44d7-9fec-06e123c08d77"}: {}
      f:spec:
        .: {}
        f:nodeLabels:
          .: {}
          f:kubernetes.io/os: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-03T04:23:09Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"60a95ce1-6899-4f1c-8596-837b2e4758f1"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-03T04:23:10Z"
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
    time: "2027-01-03T04:23:12Z"
  name: night
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: night
    uid: b264f3f0-94d5-44d7-9fec-06e123c08d77
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: night
    uid: 60a95ce1-6899-4f1c-8596-837b2e4758f1
  resourceVersion: "686"
  uid: ff1dc770-a252-4f45-b43b-7470ca604741
spec:
  nodeLabels:
    kubernetes.io/os: linux
status:
  conditions:
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 1
    reason: DataSecretAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T04:23:10Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  dataSecretName: night
  initialization:
    dataSecretCreated: true
