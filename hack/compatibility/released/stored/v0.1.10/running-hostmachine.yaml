apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachine
metadata:
  annotations:
    5spot.finos.org/source-hash: 20a428f8b3e2c93d
    5spot.finos.org/source-template: '{"owner":"b264f3f0-94d5-44d7-9fec-06e123c08d77","apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","version":"22a6382b-d876-493f-9d8c-688c51ad2b75/1","hash":"74234e98afe7498f"}'
    cluster.x-k8s.io/cloned-from-groupkind: HostMachineTemplate.infrastructure.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: from-class-batch-pt5mt
  creationTimestamp: "2027-01-03T04:23:09Z"
  finalizers:
  - infrastructure.cluster.x-k8s.io/hostmachine
  generation: 2
  labels:
    5spot.finos.org/scheduled-machine: night
    cluster.x-k8s.io/cluster-name: from-class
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
          k:{"uid":"b264f3f0-94d5-44d7-9fec-06e123c08d77"}: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-03T04:23:09Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"60a95ce1-6899-4f1c-8596-837b2e4758f1"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-03T04:23:11Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"infrastructure.cluster.x-k8s.io/hostmachine": {}
      f:spec:
        .: {}
        f:providerID: {}
    manager: host-provider
    operation: Update
    time: "2027-01-03T04:23:12Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:addresses: {}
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
        f:initialization:
          .: {}
          f:provisioned: {}
        f:startTime: {}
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
  resourceVersion: "699"
  uid: a21e3457-67a5-4a39-a2c6-ba543ffe607b
spec:
  providerID: host://default/night
status:
  addresses:
  - address: night
    type: Hostname
  conditions:
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 2
    reason: Provisioned
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  initialization:
    provisioned: true
  startTime: "2027-01-03T04:23:12.928732Z"
