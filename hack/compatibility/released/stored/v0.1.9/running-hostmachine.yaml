apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachine
metadata:
  annotations:
    5spot.finos.org/source-hash: 442f8249dab30ec5
    5spot.finos.org/source-template: '{"owner":"672a36f6-e4b8-42f3-8d76-9d61a7a6a3aa","apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","version":"c99a35fa-71d4-46f3-8ee2-fea17edee382/1","hash":"74234e98afe7498f"}'
    cluster.x-k8s.io/cloned-from-groupkind: HostMachineTemplate.infrastructure.cluster.x-k8s.io
    cluster.x-k8s.io/cloned-from-name: from-class-batch-dlv62
  creationTimestamp: "2027-01-02T10:57:52Z"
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
          k:{"uid":"672a36f6-e4b8-42f3-8d76-9d61a7a6a3aa"}: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-02T10:57:52Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"6fdd2aa9-97a0-4bc9-b2cb-f505c15dbaaf"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-02T10:57:53Z"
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
    time: "2027-01-02T10:57:55Z"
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
  resourceVersion: "698"
  uid: 90d5faa6-aaf9-48b2-a884-65bca5168bc1
spec:
  providerID: host://default/night
status:
  addresses:
  - address: night
    type: Hostname
  conditions:
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 2
    reason: Provisioned
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  initialization:
    provisioned: true
  startTime: "2027-01-02T10:57:55.448537Z"
