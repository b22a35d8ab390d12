apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfig
metadata:
  annotations:
    5spot.finos.org/source-hash: 162d69c92e5114ca
    5spot.finos.org/source-template: '{"owner":"672a36f6-e4b8-42f3-8d76-9d61a7a6a3aa","apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","version":"beebdbec-4d08-449b-9da0-d5dc9667113c/1","hash":"861e0aacdb7f76a2"}'
    cluster.x-k8s.io/cloned-from-groupkind: HostConfigTemplate.bootstrap.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: from-class-batch-8229h
  creationTimestamp: "2027-01-02T10:57:52Z"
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
          k:{"uid":"672a36f6-e4b8-42f3-8d76-9d61a7a6a3aa"}: {}
      f:spec:
        .: {}
        f:nodeLabels:
          .: {}
          f:kubernetes.io/os: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-02T10:57:52Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"6fdd2aa9-97a0-4bc9-b2cb-f505c15dbaaf"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-02T10:57:53Z"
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
    time: "2027-01-02T10:57:55Z"
  name: night
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: night
    uid: 672a36f6-e4b8-42f3-8d76-9d61a7a6a3aa
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: night
    uid: 6fdd2aa9-97a0-4bc9-b2cb-f505c15dbaaf
  resourceVersion: "685"
  uid: 01498bba-f7b3-48de-8e8c-7ab99d37d9e6
spec:
  nodeLabels:
    kubernetes.io/os: linux
status:
  conditions:
  - lastTransitionTime: "2027-01-02T10:57:54Z"
    message: ""
    observedGeneration: 1
    reason: DataSecretAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:57:53Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  dataSecretName: night
  initialization:
    dataSecretCreated: true
