apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  creationTimestamp: "2026-12-30T03:51:43Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: closing
    cluster.x-k8s.io/set-name: closing-46spb
    machine-template-hash: 632611825-46spb
  name: closing-46spb-2ff42
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: closing-46spb
    uid: f5079169-9161-4173-a5a9-06097167b4ef
  resourceVersion: "980"
  uid: 9c8a6128-f02c-4caf-8540-7599af318bb2
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: closing-46spb-2ff42
    dataSecretName: closing-46spb-2ff42
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: closing-46spb-2ff42
  providerID: host://default/closing-46spb-2ff42
  version: v1.36.3
status:
  addresses:
  - address: closing-46spb-2ff42
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-30T03:51:57Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T03:51:57Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:51:46Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-30T03:51:46Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-30T03:51:53Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-30T03:51:57Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-30T03:51:52Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-30T03:51:46Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-30T03:51:44Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-30T03:51:46Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-30T03:51:57Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-30T03:51:54Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-30T03:51:57Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-30T03:51:57Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-30T03:51:57Z"
  nodeInfo:
    architecture: amd64
    bootID: 07fc5f1d-facc-47d3-adbf-1fea0e76de5f
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: aa183d2a-2250-4c34-a7a5-a842b039ce67
    operatingSystem: linux
    osImage: simulated
    systemUUID: aa183d2a-2250-4c34-a7a5-a842b039ce67
  nodeRef:
    name: closing-46spb-2ff42
  observedGeneration: 3
  phase: Running
