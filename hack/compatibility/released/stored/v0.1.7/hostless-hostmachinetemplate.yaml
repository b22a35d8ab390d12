apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachineTemplate
metadata:
  creationTimestamp: "2027-01-01T06:36:45Z"
  generation: 1
  managedFields:
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:template:
          .: {}
          f:spec:
            .: {}
            f:simulated:
              .: {}
              f:startError: {}
    manager: operations.test
    operation: Update
    time: "2027-01-01T06:36:45Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          .: {}
          k:{"uid":"b8e4ed4e-fcd0-435d-881d-c95f104fedc1"}: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-01T06:36:46Z"
  name: unreachable
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: b8e4ed4e-fcd0-435d-881d-c95f104fedc1
  resourceVersion: "672"
  uid: 446064e2-a5aa-4c64-8693-6ce4b2dd8d20
spec:
  template:
    spec:
      simulated:
        startError: no route to host
