apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachine
metadata:
  annotations:
    5spot.finos.org/source-hash: a9e25efa7cc9880f
    5spot.finos.org/source-template: '{"owner":"b81533c0-3412-463a-b53f-ac9d80946c1b","apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","version":"446064e2-a5aa-4c64-8693-6ce4b2dd8d20/1","hash":"90f00b5b3fb9c002"}'
    cluster.x-k8s.io/cloned-from-groupkind: HostMachineTemplate.infrastructure.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: unreachable
  creationTimestamp: "2027-01-01T06:36:46Z"
  generation: 1
  labels:
    5spot.finos.org/scheduled-machine: lab
    cluster.x-k8s.io/cluster-name: shop
  managedFields:
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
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
      f:spec:
        .: {}
        f:simulated:
          .: {}
          f:startError: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-01T06:36:46Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"InstanceReady"}:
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
    manager: host-provider
    operation: Update
    subresource: status
    time: "2027-01-01T06:36:46Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"f72ecd72-2e3a-43ca-87d4-8165af5e3728"}: {}
    manager: capi-core
    operation: Update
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
  resourceVersion: "711"
  uid: 00f78c51-c719-4634-b4d0-293d7ff78ce2
spec:
  simulated:
    startError: no route to host
status:
  conditions:
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: 0 of 2 completed
    observedGeneration: 1
    reason: NotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: no route to host
    observedGeneration: 1
    reason: InstanceProvisionFailed
    status: "False"
    type: InstanceReady
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
