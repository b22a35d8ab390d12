apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/applied-taints: '[{"key":"spot","value":"","effect":"PreferNoSchedule"},{"key":"workload","value":"batch","effect":"NoSchedule"}]'
    cluster.x-k8s.io/annotations-from-machine: ""
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/cluster-namespace: default
    cluster.x-k8s.io/labels-from-machine: ""
    cluster.x-k8s.io/machine: office
    cluster.x-k8s.io/owner-kind: ScheduledMachine
    cluster.x-k8s.io/owner-name: office
    node.alpha.kubernetes.io/ttl: "0"
  creationTimestamp: "2026-12-27T21:15:55Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: office
    kubernetes.io/os: linux
  managedFields:
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/applied-taints: {}
    manager: 5spot-controller
    operation: Apply
    time: "2026-12-27T21:15:55Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:cluster.x-k8s.io/annotations-from-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
          f:cluster.x-k8s.io/cluster-namespace: {}
          f:cluster.x-k8s.io/labels-from-machine: {}
          f:cluster.x-k8s.io/machine: {}
          f:cluster.x-k8s.io/owner-kind: {}
          f:cluster.x-k8s.io/owner-name: {}
    manager: capi-core
    operation: Update
    time: "2026-12-27T21:15:55Z"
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
    time: "2026-12-27T21:15:55Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:node.alpha.kubernetes.io/ttl: {}
        f:labels:
          f:beta.kubernetes.io/arch: {}
          f:beta.kubernetes.io/os: {}
    manager: kube-controller-manager
    operation: Update
    time: "2026-12-27T21:15:55Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:taints: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-27T21:16:00Z"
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
    time: "2026-12-27T21:16:01Z"
  name: office
  resourceVersion: "670"
  uid: 42175bf2-47fe-4c1d-8bde-cbcface414bd
spec:
  providerID: host://default/office
  taints:
  - effect: NoSchedule
    key: workload
    value: batch
  - effect: PreferNoSchedule
    key: spot
  - effect: NoSchedule
    key: 5spot.finos.org/closing
    timeAdded: "2026-12-27T21:16:00Z"
status:
  addresses:
  - address: office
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
  - lastHeartbeatTime: "2026-12-27T21:16:01Z"
    lastTransitionTime: "2026-12-27T21:15:55Z"
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: "False"
    type: MemoryPressure
  - lastHeartbeatTime: "2026-12-27T21:16:01Z"
    lastTransitionTime: "2026-12-27T21:15:55Z"
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: "False"
    type: DiskPressure
  - lastHeartbeatTime: "2026-12-27T21:16:01Z"
    lastTransitionTime: "2026-12-27T21:15:55Z"
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: "False"
    type: PIDPressure
  - lastHeartbeatTime: "2026-12-27T21:16:01Z"
    lastTransitionTime: "2026-12-27T21:15:55Z"
    message: kubelet is posting ready status
    reason: KubeletReady
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: amd64
    bootID: 824e9b0e-b9ef-4f14-97a3-43527a315d07
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 531a7045-3c4c-4e65-b56b-d5bdb525f719
    operatingSystem: linux
    osImage: simulated
    systemUUID: 531a7045-3c4c-4e65-b56b-d5bdb525f719
