apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  creationTimestamp: "2026-12-29T06:37:51Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: settling
    cluster.x-k8s.io/set-name: settling-psgdf
    machine-template-hash: 632611825-psgdf
  name: settling-psgdf-lxmh4
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: settling-psgdf
    uid: c78430f3-90e7-4ae5-98a8-dbd20f61f541
  resourceVersion: "899"
  uid: 8bac6226-6e4f-4d9e-ad29-867fb6c20577
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: settling-psgdf-lxmh4
    dataSecretName: settling-psgdf-lxmh4
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: settling-psgdf-lxmh4
  providerID: host://default/settling-psgdf-lxmh4
  version: v1.36.3
status:
  addresses:
  - address: settling-psgdf-lxmh4
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-29T06:38:03Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T06:38:03Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:37:53Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-29T06:37:53Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-29T06:38:03Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-29T06:37:53Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-29T06:37:52Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-29T06:37:53Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-29T06:38:03Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-29T06:37:57Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-29T06:38:03Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-29T06:38:03Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-29T06:38:03Z"
  nodeInfo:
    architecture: amd64
    bootID: bfde46c6-ee72-4c6a-9085-d7ac5af08824
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: c3958592-be8d-46e3-972d-a1695991486b
    operatingSystem: linux
    osImage: simulated
    systemUUID: c3958592-be8d-46e3-972d-a1695991486b
  nodeRef:
    name: settling-psgdf-lxmh4
  observedGeneration: 3
  phase: Running
