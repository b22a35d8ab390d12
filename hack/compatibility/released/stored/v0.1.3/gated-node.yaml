apiVersion: v1
kind: Node
metadata:
  annotations:
    5spot.finos.org/gate-f64e16a860: '{"bootID":"boot-1","startedAt":"2026-12-29T06:39:32Z","waitingSince":"2026-12-29T06:39:32Z"}'
  creationTimestamp: "2026-12-29T06:39:32Z"
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: gated
    kubernetes.io/os: linux
  name: gated
  resourceVersion: "1224"
  uid: b76d0231-c5f6-46bc-b3b3-9fb80ca7972b
spec:
  taints:
  - effect: NoSchedule
    key: node.kubernetes.io/not-ready
  - effect: NoSchedule
    key: example.com/cni-not-ready
    timeAdded: "2026-12-29T06:39:32Z"
    value: "true"
status:
  conditions:
  - lastHeartbeatTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: ""
    bootID: boot-1
    containerRuntimeVersion: ""
    kernelVersion: ""
    kubeProxyVersion: ""
    kubeletVersion: ""
    machineID: ""
    operatingSystem: ""
    osImage: ""
    systemUUID: ""
