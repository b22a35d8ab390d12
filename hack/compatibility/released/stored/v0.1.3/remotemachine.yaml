apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: RemoteMachine
metadata:
  annotations:
    5spot.finos.org/source-hash: 4bac481e2ae0fc78
  creationTimestamp: "2026-12-29T06:38:13Z"
  generation: 1
  labels:
    5spot.finos.org/host: 0b05dd14ffbed104
    5spot.finos.org/scheduled-machine: day-shift
    cluster.x-k8s.io/cluster-name: shop
  name: day-shift
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: day-shift
    uid: e15c51b7-0ba0-4d46-be2d-524a8b0ff08b
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: day-shift
    uid: 60dbb91f-6114-4bfb-80ab-88067927b019
  resourceVersion: "963"
  uid: 06d94ef3-031d-4f63-b1af-b8701e65f40e
spec:
  address: 192.0.2.10
  sshKeyRef:
    name: ssh
