apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: K0sWorkerConfig
metadata:
  annotations:
    5spot.finos.org/source-hash: 55726be5c0aa6984
  creationTimestamp: "2027-01-03T04:23:51Z"
  generation: 1
  labels:
    5spot.finos.org/scheduled-machine: earlier-starting
    cluster.x-k8s.io/cluster-name: shop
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
          k:{"uid":"e3d595f1-b34e-4395-a0ac-1e293f1cb34a"}: {}
      f:spec:
        .: {}
        f:args: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-03T04:23:51Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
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
  resourceVersion: "607"
  uid: 0bd5656e-8f21-4070-b3f2-57b5c1517883
spec:
  args:
  - --labels=team=a
