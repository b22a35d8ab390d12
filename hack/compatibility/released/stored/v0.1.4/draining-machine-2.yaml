apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  creationTimestamp: "2026-12-30T03:51:42Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: draining
    cluster.x-k8s.io/set-name: draining-hlsnn
    machine-template-hash: 632611825-hlsnn
  name: draining-hlsnn-87hlw
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: draining-hlsnn
    uid: 55bcfd7a-2761-4e4d-8e67-aaf86837794a
  resourceVersion: "927"
  uid: 94c73406-df79-47ea-be56-56827a78ef5d
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: draining-hlsnn-87hlw
    dataSecretName: draining-hlsnn-87hlw
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: draining-hlsnn-87hlw
  providerID: host://default/draining-hlsnn-87hlw
  version: v1.36.3
status:
  addresses:
  - address: draining-hlsnn-87hlw
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-30T03:51:53Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T03:51:53Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:51:44Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-30T03:51:44Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-30T03:51:51Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-30T03:51:53Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-30T03:51:51Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-30T03:51:44Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-30T03:51:42Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-30T03:51:44Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-30T03:51:53Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-30T03:51:51Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-30T03:51:53Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-30T03:51:53Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-30T03:51:57Z"
  nodeInfo:
    architecture: amd64
    bootID: 78826d9a-450f-4a06-a40e-bd35dc82ed5a
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 6656049b-59a8-4a85-a246-eee0fc8555f4
    operatingSystem: linux
    osImage: simulated
    systemUUID: 6656049b-59a8-4a85-a246-eee0fc8555f4
  nodeRef:
    name: draining-hlsnn-87hlw
  observedGeneration: 3
  phase: Running
