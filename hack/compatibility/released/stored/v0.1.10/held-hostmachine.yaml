apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachine
metadata:
  annotations:
    5spot.finos.org/source-hash: 90eca6c90fdbbed2
  creationTimestamp: "2027-01-03T04:23:51Z"
  generation: 1
  labels:
    5spot.finos.org/scheduled-machine: earlier-starting
    cluster.x-k8s.io/cluster-name: shop
  managedFields:
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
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
          k:{"uid":"e3d595f1-b34e-4395-a0ac-1e293f1cb34a"}: {}
      f:spec: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-03T04:23:51Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"6380800f-d8dc-4fb9-ab98-9d3e8d0f94a0"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-03T04:23:52Z"
  name: earlier-starting
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: earlier-starting
    uid: e3d595f1-b34e-4395-a0ac-1e293f1cb34a
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: earlier-starting
    uid: 6380800f-d8dc-4fb9-ab98-9d3e8d0f94a0
  resourceVersion: "608"
  uid: 2ac80822-3a25-46d2-b1f6-f5867f274116
spec: {}
