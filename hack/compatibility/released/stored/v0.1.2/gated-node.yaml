apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-28T12:36:15Z"
  labels:
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: gated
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
        f:taints: {}
    manager: store.test
    operation: Update
    time: "2026-12-28T12:36:15Z"
  name: gated
  resourceVersion: "1063"
  uid: 1cb9e941-3cdb-4801-96d9-deeb88579ed1
spec:
  taints:
  - effect: NoSchedule
    key: example.com/cni-not-ready
    timeAdded: "2026-12-28T12:36:15Z"
    value: "true"
status:
  conditions:
  - lastHeartbeatTime: "2026-12-28T12:36:15Z"
    lastTransitionTime: "2026-12-28T12:36:15Z"
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: ""
    bootID: first
    containerRuntimeVersion: ""
    kernelVersion: ""
    kubeProxyVersion: ""
    kubeletVersion: ""
    machineID: ""
    operatingSystem: ""
    osImage: ""
    systemUUID: ""
