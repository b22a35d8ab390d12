apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachine
metadata:
  annotations:
    5spot.finos.org/source-hash: b61db6a8af133c65
    5spot.finos.org/source-template: '{"owner":"f19714b4-93b9-4132-8963-b773fd885264","apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","version":"f15d6f8b-a558-4de4-95bb-5631003530cc/1","hash":"74234e98afe7498f"}'
    cluster.x-k8s.io/cloned-from-groupkind: HostMachineTemplate.infrastructure.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: gpu
  creationTimestamp: "2027-01-01T20:02:59Z"
  finalizers:
  - infrastructure.cluster.x-k8s.io/hostmachine
  generation: 2
  labels:
    5spot.finos.org/scheduled-machine: worker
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
          k:{"uid":"f19714b4-93b9-4132-8963-b773fd885264"}: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-01T20:02:59Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"c3b5f9bc-d077-468c-ad63-343d58894415"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-01T20:03:00Z"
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
    time: "2027-01-01T20:03:02Z"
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
    time: "2027-01-01T20:03:02Z"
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
  resourceVersion: "1133"
  uid: 0516b575-aa1e-4843-8430-ff56e7c55a8b
spec:
  providerID: host://default/worker
status:
  addresses:
  - address: worker
    type: Hostname
  conditions:
  - lastTransitionTime: "2027-01-01T20:03:02Z"
    message: ""
    observedGeneration: 2
    reason: Provisioned
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T20:03:02Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  initialization:
    provisioned: true
  startTime: "2027-01-01T20:03:02.690052Z"
