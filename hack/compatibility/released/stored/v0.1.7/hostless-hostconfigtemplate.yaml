apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfigTemplate
metadata:
  creationTimestamp: "2027-01-01T06:36:45Z"
  generation: 1
  name: unreachable
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: b8e4ed4e-fcd0-435d-881d-c95f104fedc1
  resourceVersion: "666"
  uid: cacee22b-094a-4d64-8c89-4c7408650313
