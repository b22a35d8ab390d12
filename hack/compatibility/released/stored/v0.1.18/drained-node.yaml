apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/drain-cordon: "2027-01-10T07:49:02.408315883Z"
    cluster.x-k8s.io/annotations-from-machine: ""
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/cluster-namespace: default
    cluster.x-k8s.io/labels-from-machine: ""
    cluster.x-k8s.io/machine: idle-lckkg-h255j
    cluster.x-k8s.io/owner-kind: MachineSet
    cluster.x-k8s.io/owner-name: idle-lckkg
  creationTimestamp: "2027-01-10T07:48:40Z"
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: idle-lckkg-h255j
    kubernetes.io/os: linux
  managedFields:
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
    time: "2027-01-10T07:48:40Z"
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
    time: "2027-01-10T07:48:41Z"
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
    time: "2027-01-10T07:48:58Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/drain-cordon: {}
      f:spec:
        f:taints: {}
        f:unschedulable: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-10T07:49:02Z"
  name: idle-lckkg-h255j
  resourceVersion: "1193"
  uid: 21532e59-6aa1-46d7-9fde-d65aa4115b4e
spec:
  providerID: host://default/idle-lckkg-h255j
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/not-ready
  - effect: NoSchedule
    key: status-taint.cluster-autoscaler.kubernetes.io/5spot-closing
    timeAdded: "2027-01-10T07:48:52Z"
  unschedulable: true
status:
  addresses:
  - address: idle-lckkg-h255j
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
  - lastHeartbeatTime: "2027-01-10T07:48:58Z"
    lastTransitionTime: "2027-01-10T07:48:40Z"
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: "False"
    type: MemoryPressure
  - lastHeartbeatTime: "2027-01-10T07:48:58Z"
    lastTransitionTime: "2027-01-10T07:48:40Z"
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: "False"
    type: DiskPressure
  - lastHeartbeatTime: "2027-01-10T07:48:58Z"
    lastTransitionTime: "2027-01-10T07:48:40Z"
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: "False"
    type: PIDPressure
  - lastHeartbeatTime: "2027-01-10T07:48:58Z"
    lastTransitionTime: "2027-01-10T07:48:40Z"
    message: kubelet is posting ready status
    reason: KubeletReady
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: amd64
    bootID: d6148de3-3276-429d-b115-ccd2a5c0fe8d
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 51bac5a2-a721-4201-a6cc-5fb96ceee707
    operatingSystem: linux
    osImage: simulated
    systemUUID: 51bac5a2-a721-4201-a6cc-5fb96ceee707
