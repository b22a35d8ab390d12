apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/applied-taints: '[{"key":"team","value":"ci","effect":"NoSchedule"}]'
    5spot.finos.org/drain-cordon: "2027-01-08T15:48:40.031269443Z"
    cluster.x-k8s.io/annotations-from-machine: ""
    cluster.x-k8s.io/cluster-name: imported
    cluster.x-k8s.io/cluster-namespace: default
    cluster.x-k8s.io/labels-from-machine: ""
    cluster.x-k8s.io/machine: office-vbwtj-gm7v6
    cluster.x-k8s.io/owner-kind: MachineSet
    cluster.x-k8s.io/owner-name: office-vbwtj
    node.alpha.kubernetes.io/ttl: "0"
  creationTimestamp: "2027-01-08T15:48:21Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: office-vbwtj-gm7v6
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
    time: "2027-01-08T15:48:22Z"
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
    time: "2027-01-08T15:48:21Z"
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
    time: "2027-01-08T15:48:22Z"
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
    time: "2027-01-08T15:48:38Z"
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
    time: "2027-01-08T15:48:40Z"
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
      f:spec:
        f:taints: {}
    manager: kube-controller-manager
    operation: Update
    time: "2027-01-08T15:48:40Z"
  name: office-vbwtj-gm7v6
  resourceVersion: "802"
  uid: e885d191-f952-43d2-8802-aa812b9c786e
spec:
  providerID: host://default/office-vbwtj-gm7v6
  taints:
  - effect: NoSchedule
    key: team
    value: ci
  - effect: NoSchedule
    key: node.kubernetes.io/unschedulable
    timeAdded: "2027-01-08T15:48:40Z"
  unschedulable: true
status:
  addresses:
  - address: office-vbwtj-gm7v6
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
  - lastHeartbeatTime: "2027-01-08T15:48:38Z"
    lastTransitionTime: "2027-01-08T15:48:21Z"
    message: kubelet has sufficient memory available
    reason: KubeletHasSufficientMemory
    status: "False"
    type: MemoryPressure
  - lastHeartbeatTime: "2027-01-08T15:48:38Z"
    lastTransitionTime: "2027-01-08T15:48:21Z"
    message: kubelet has no disk pressure
    reason: KubeletHasNoDiskPressure
    status: "False"
    type: DiskPressure
  - lastHeartbeatTime: "2027-01-08T15:48:38Z"
    lastTransitionTime: "2027-01-08T15:48:21Z"
    message: kubelet has sufficient PID available
    reason: KubeletHasSufficientPID
    status: "False"
    type: PIDPressure
  - lastHeartbeatTime: "2027-01-08T15:48:38Z"
    lastTransitionTime: "2027-01-08T15:48:21Z"
    message: kubelet is posting ready status
    reason: KubeletReady
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: amd64
    bootID: 10dfdd91-a39e-4bf9-a1c1-0563f721b9cd
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 68badfc0-8dd0-43d6-9ea1-53684f97e720
    operatingSystem: linux
    osImage: simulated
    systemUUID: 68badfc0-8dd0-43d6-9ea1-53684f97e720
