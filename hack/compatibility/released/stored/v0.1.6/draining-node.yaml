apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/applied-taints: '[{"key":"lent","value":"true","effect":"NoSchedule"}]'
    5spot.finos.org/drain-cordon: "2026-12-31T11:04:49.889071805Z"
    cluster.x-k8s.io/annotations-from-machine: ""
    cluster.x-k8s.io/cluster-name: prod
    cluster.x-k8s.io/cluster-namespace: team
    cluster.x-k8s.io/labels-from-machine: ""
    cluster.x-k8s.io/machine: worker
    cluster.x-k8s.io/owner-kind: ScheduledMachine
    cluster.x-k8s.io/owner-name: worker
  creationTimestamp: "2026-12-31T11:04:48Z"
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: worker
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
    time: "2026-12-31T11:04:49Z"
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
    time: "2026-12-31T11:04:48Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"Ready"}:
            f:message: {}
            f:reason: {}
            f:status: {}
    manager: host-simulated
    operation: Update
    subresource: status
    time: "2026-12-31T11:04:48Z"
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
    time: "2026-12-31T11:04:49Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/drain-cordon: {}
      f:spec:
        f:unschedulable: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-31T11:04:50Z"
  name: worker
  resourceVersion: "766"
  uid: 0376ba8d-3653-4b0e-a934-f0d345e9974c
spec:
  providerID: host://team/worker
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/not-ready
  - effect: NoSchedule
    key: lent
    value: "true"
  unschedulable: true
status:
  addresses:
  - address: worker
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
  - lastHeartbeatTime: "2026-12-31T11:04:48Z"
    lastTransitionTime: "2026-12-31T11:04:48Z"
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: "False"
    type: MemoryPressure
  - lastHeartbeatTime: "2026-12-31T11:04:48Z"
    lastTransitionTime: "2026-12-31T11:04:48Z"
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: "False"
    type: DiskPressure
  - lastHeartbeatTime: "2026-12-31T11:04:48Z"
    lastTransitionTime: "2026-12-31T11:04:48Z"
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: "False"
    type: PIDPressure
  - lastHeartbeatTime: "2026-12-31T11:04:48Z"
    lastTransitionTime: "2026-12-31T11:04:48Z"
    message: kubelet is posting ready status
    reason: KubeletReady
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: amd64
    bootID: 63cef76d-4200-4e63-baf0-91fabb26ed9b
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 91a6708d-e9c8-42a6-954f-fce970666e3d
    operatingSystem: linux
    osImage: simulated
    systemUUID: 91a6708d-e9c8-42a6-954f-fce970666e3d
