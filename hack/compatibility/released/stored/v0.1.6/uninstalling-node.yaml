apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/applied-taints: '[{"key":"lent","value":"true","effect":"NoSchedule"}]'
    cluster.x-k8s.io/annotations-from-machine: ""
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/cluster-namespace: default
    cluster.x-k8s.io/labels-from-machine: ""
    cluster.x-k8s.io/machine: desk
    cluster.x-k8s.io/owner-kind: ScheduledMachine
    cluster.x-k8s.io/owner-name: desk
  creationTimestamp: "2026-12-31T10:36:18Z"
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: desk
    kubernetes.io/os: linux
  managedFields:
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/applied-taints: {}
      f:spec:
        f:taints: {}
    manager: 5spot-controller
    operation: Apply
    time: "2026-12-31T10:36:19Z"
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
    time: "2026-12-31T10:36:18Z"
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
    time: "2026-12-31T10:36:19Z"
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
    time: "2026-12-31T10:36:26Z"
  name: desk
  resourceVersion: "835"
  uid: 2511497b-f17c-4e8a-aa48-b29bb61a2dc6
spec:
  providerID: host://default/desk
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/not-ready
  - effect: NoSchedule
    key: lent
    value: "true"
status:
  addresses:
  - address: desk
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
  - lastHeartbeatTime: "2026-12-31T10:36:26Z"
    lastTransitionTime: "2026-12-31T10:36:18Z"
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: "False"
    type: MemoryPressure
  - lastHeartbeatTime: "2026-12-31T10:36:26Z"
    lastTransitionTime: "2026-12-31T10:36:18Z"
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: "False"
    type: DiskPressure
  - lastHeartbeatTime: "2026-12-31T10:36:26Z"
    lastTransitionTime: "2026-12-31T10:36:18Z"
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: "False"
    type: PIDPressure
  - lastHeartbeatTime: "2026-12-31T10:36:26Z"
    lastTransitionTime: "2026-12-31T10:36:18Z"
    message: kubelet is posting ready status
    reason: KubeletReady
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: amd64
    bootID: 2c38f21f-ae5b-46eb-ac7e-ccbe8f392db8
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 454b4575-9029-4255-9a10-8a2b181570e6
    operatingSystem: linux
    osImage: simulated
    systemUUID: 454b4575-9029-4255-9a10-8a2b181570e6
