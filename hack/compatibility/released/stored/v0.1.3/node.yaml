apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/applied-taints: '[{"key":"team","value":"a","effect":"NoSchedule"}]'
    cluster.x-k8s.io/annotations-from-machine: ""
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/cluster-namespace: default
    cluster.x-k8s.io/labels-from-machine: ""
    cluster.x-k8s.io/machine: desk
    cluster.x-k8s.io/owner-kind: ScheduledMachine
    cluster.x-k8s.io/owner-name: desk
  creationTimestamp: "2026-12-29T06:38:23Z"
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
    time: "2026-12-29T06:38:26Z"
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
    time: "2026-12-29T06:38:23Z"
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
    time: "2026-12-29T06:38:24Z"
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
    time: "2026-12-29T06:39:49Z"
  name: desk
  resourceVersion: "1287"
  uid: 6dd4f1aa-df97-4615-9efd-a27436e07fc8
spec:
  providerID: host://default/desk
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/not-ready
  - effect: NoSchedule
    key: team
    value: a
  - effect: NoSchedule
    key: status-taint.cluster-autoscaler.kubernetes.io/5spot-closes-within-2h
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
  - lastHeartbeatTime: "2026-12-29T06:39:49Z"
    lastTransitionTime: "2026-12-29T06:38:23Z"
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: "False"
    type: MemoryPressure
  - lastHeartbeatTime: "2026-12-29T06:39:49Z"
    lastTransitionTime: "2026-12-29T06:38:23Z"
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: "False"
    type: DiskPressure
  - lastHeartbeatTime: "2026-12-29T06:39:49Z"
    lastTransitionTime: "2026-12-29T06:38:23Z"
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: "False"
    type: PIDPressure
  - lastHeartbeatTime: "2026-12-29T06:39:49Z"
    lastTransitionTime: "2026-12-29T06:38:23Z"
    message: kubelet is posting ready status
    reason: KubeletReady
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: amd64
    bootID: ab76c455-8b44-4fce-ae1d-f446c9287bee
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: a669c289-3cd7-43b1-b918-dd3762d5418a
    operatingSystem: linux
    osImage: simulated
    systemUUID: a669c289-3cd7-43b1-b918-dd3762d5418a
