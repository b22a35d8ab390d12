apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/applied-taints: '[{"key":"dedicated","value":"ml","effect":"NoExecute"},{"key":"spot","value":"","effect":"PreferNoSchedule"},{"key":"workload","value":"batch","effect":"NoSchedule"}]'
    cluster.x-k8s.io/annotations-from-machine: ""
    cluster.x-k8s.io/cluster-name: my-cluster
    cluster.x-k8s.io/cluster-namespace: default
    cluster.x-k8s.io/labels-from-machine: ""
    cluster.x-k8s.io/machine: batch-worker
    cluster.x-k8s.io/owner-kind: ScheduledMachine
    cluster.x-k8s.io/owner-name: batch-worker
  creationTimestamp: "2026-12-21T13:09:37Z"
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: batch-worker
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
    time: "2026-12-21T13:09:37Z"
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
    time: "2026-12-21T13:09:37Z"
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
    time: "2026-12-21T13:09:37Z"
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
    time: "2026-12-21T13:09:43Z"
  name: batch-worker
  resourceVersion: "621"
  uid: df9896a9-c0af-40bc-96a1-c9f32f316eb9
spec:
  providerID: host://default/batch-worker
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/not-ready
  - effect: NoSchedule
    key: workload
    value: batch
  - effect: NoExecute
    key: dedicated
    value: ml
  - effect: PreferNoSchedule
    key: spot
status:
  addresses:
  - address: batch-worker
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
  - lastHeartbeatTime: "2026-12-21T13:09:43Z"
    lastTransitionTime: "2026-12-21T13:09:37Z"
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: "False"
    type: MemoryPressure
  - lastHeartbeatTime: "2026-12-21T13:09:43Z"
    lastTransitionTime: "2026-12-21T13:09:37Z"
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: "False"
    type: DiskPressure
  - lastHeartbeatTime: "2026-12-21T13:09:43Z"
    lastTransitionTime: "2026-12-21T13:09:37Z"
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: "False"
    type: PIDPressure
  - lastHeartbeatTime: "2026-12-21T13:09:43Z"
    lastTransitionTime: "2026-12-21T13:09:37Z"
    message: kubelet is posting ready status
    reason: KubeletReady
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: amd64
    bootID: f4f92a62-e9c8-44c5-afb6-f29e9970f799
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 2b9a5cfd-ca65-492a-9e86-599b3b75d800
    operatingSystem: linux
    osImage: simulated
    systemUUID: 2b9a5cfd-ca65-492a-9e86-599b3b75d800
