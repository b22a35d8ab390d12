apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/applied-taints: '[{"key":"gpu","value":"true","effect":"NoSchedule"},{"key":"team","value":"ci","effect":"NoSchedule"}]'
    5spot.finos.org/late-taints: '{"taints":[{"key":"gpu","value":"true","effect":"NoSchedule","since":"2027-01-09T17:45:09Z"}]}'
    5spot.finos.org/taints-since: '{"taints":[{"key":"gpu","value":"true","effect":"NoSchedule","since":"2027-01-09T17:45:09Z"},{"key":"team","value":"ci","effect":"NoSchedule","since":"2027-01-09T17:45:06Z"}]}'
    cluster.x-k8s.io/annotations-from-machine: ""
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/cluster-namespace: default
    cluster.x-k8s.io/labels-from-machine: ""
    cluster.x-k8s.io/machine: office-t4jff-whw95
    cluster.x-k8s.io/owner-kind: MachineSet
    cluster.x-k8s.io/owner-name: office-t4jff
  creationTimestamp: "2027-01-09T17:45:04Z"
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: office-t4jff-whw95
    kubernetes.io/os: linux
  managedFields:
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/applied-taints: {}
          f:5spot.finos.org/late-taints: {}
          f:5spot.finos.org/taints-since: {}
      f:spec:
        f:taints: {}
    manager: 5spot-controller
    operation: Apply
    time: "2027-01-09T17:45:13Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:labels:
          .: {}
          f:kubernetes.io/arch: {}
          f:kubernetes.io/hostname: {}
          f:kubernetes.io/os: {}
      f:spec:
        f:providerID: {}
    manager: host-simulated
    operation: Update
    time: "2027-01-09T17:45:04Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:cluster.x-k8s.io/annotations-from-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
          f:cluster.x-k8s.io/cluster-namespace: {}
          f:cluster.x-k8s.io/labels-from-machine: {}
          f:cluster.x-k8s.io/machine: {}
          f:cluster.x-k8s.io/owner-kind: {}
          f:cluster.x-k8s.io/owner-name: {}
    manager: capi-core
    operation: Update
    time: "2027-01-09T17:45:05Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"DiskPressure"}:
            f:lastHeartbeatTime: {}
          k:{"type":"MemoryPressure"}:
            f:lastHeartbeatTime: {}
          k:{"type":"PIDPressure"}:
            f:lastHeartbeatTime: {}
          k:{"type":"Ready"}:
            f:lastHeartbeatTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
    manager: host-simulated
    operation: Update
    subresource: status
    time: "2027-01-09T17:45:12Z"
  name: office-t4jff-whw95
  resourceVersion: "739"
  uid: 85941ee4-c71f-4e80-85a5-ea1e5639519d
spec:
  providerID: host://default/office-t4jff-whw95
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/not-ready
  - effect: NoSchedule
    key: team
    value: ci
  - effect: NoSchedule
    key: gpu
    value: "true"
status:
  addresses:
  - address: office-t4jff-whw95
    type: Hostname
  allocatable:
    cpu: "4"
    ephemeral-storage: 100Gi
    memory: 8Gi
    pods: "110"
  capacity:
    cpu: "4"
    ephemeral-storage: 100Gi
    memory: 8Gi
    pods: "110"
  conditions:
  - lastHeartbeatTime: "2027-01-09T17:45:12Z"
    lastTransitionTime: "2027-01-09T17:45:04Z"
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: "False"
    type: MemoryPressure
  - lastHeartbeatTime: "2027-01-09T17:45:12Z"
    lastTransitionTime: "2027-01-09T17:45:04Z"
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: "False"
    type: DiskPressure
  - lastHeartbeatTime: "2027-01-09T17:45:12Z"
    lastTransitionTime: "2027-01-09T17:45:04Z"
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: "False"
    type: PIDPressure
  - lastHeartbeatTime: "2027-01-09T17:45:12Z"
    lastTransitionTime: "2027-01-09T17:45:04Z"
    message: kubelet is posting ready status
    reason: KubeletReady
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: amd64
    bootID: f288f85d-a3c9-407a-bfca-892b3c055692
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 561c09db-bf41-4707-8a79-c2cc62abc925
    operatingSystem: linux
    osImage: simulated
    systemUUID: 561c09db-bf41-4707-8a79-c2cc62abc925
