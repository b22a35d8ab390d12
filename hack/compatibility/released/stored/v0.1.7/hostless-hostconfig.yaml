apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfig
metadata:
  annotations:
    5spot.finos.org/source-hash: 14e68748bf8c33b5
    5spot.finos.org/source-template: '{"owner":"b81533c0-3412-463a-b53f-ac9d80946c1b","apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","version":"cacee22b-094a-4d64-8c89-4c7408650313/1","hash":"74234e98afe7498f"}'
    cluster.x-k8s.io/cloned-from-groupkind: HostConfigTemplate.bootstrap.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: unreachable
  creationTimestamp: "2027-01-01T06:36:46Z"
  generation: 1
  labels:
    5spot.finos.org/scheduled-machine: lab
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
          k:{"uid":"b81533c0-3412-463a-b53f-ac9d80946c1b"}: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-01T06:36:46Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"f72ecd72-2e3a-43ca-87d4-8165af5e3728"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-01T06:36:47Z"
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
    time: "2027-01-01T06:36:47Z"
  name: lab
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: lab
    uid: b81533c0-3412-463a-b53f-ac9d80946c1b
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: lab
    uid: f72ecd72-2e3a-43ca-87d4-8165af5e3728
  resourceVersion: "714"
  uid: e80cb81c-5a63-4557-bdab-d8023f24967f
status:
  conditions:
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 1
    reason: DataSecretAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  dataSecretName: lab
  initialization:
    dataSecretCreated: true
