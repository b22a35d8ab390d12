apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  creationTimestamp: "2026-12-30T03:51:42Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: closing
    cluster.x-k8s.io/set-name: closing-46spb
    machine-template-hash: 632611825-46spb
  name: closing-46spb-72ddn
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: closing-46spb
    uid: f5079169-9161-4173-a5a9-06097167b4ef
  resourceVersion: "950"
  uid: 20f7cc43-53fe-438d-972d-49dee22b95ac
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: closing-46spb-72ddn
    dataSecretName: closing-46spb-72ddn
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: closing-46spb-72ddn
  providerID: host://default/closing-46spb-72ddn
  version: v1.36.3
status:
  addresses:
  - address: closing-46spb-72ddn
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
      - lastTransitionTime: "2026-12-30T03:51:54Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-30T03:51:51Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-30T03:51:54Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-30T03:51:54Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-30T03:51:59Z"
  nodeInfo:
    architecture: amd64
    bootID: fb3a5c14-397c-4c88-94c9-fb98f0769b52
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 03667743-030f-4414-8360-a4330b8f4b22
    operatingSystem: linux
    osImage: simulated
    systemUUID: 03667743-030f-4414-8360-a4330b8f4b22
  nodeRef:
    name: closing-46spb-72ddn
  observedGeneration: 3
  phase: Running
