apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/announced-drain: "2026-12-30T05:00:00Z"
    5spot.finos.org/source-hash: 17228734afe45c18
  creationTimestamp: "2026-12-30T03:51:52Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    5spot.finos.org/scheduled-machine: desk
    cluster.x-k8s.io/cluster-name: shop
  name: desk
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ScheduledMachine
    name: desk
    uid: 64d363af-b5b9-4222-a2f3-708188ea45d2
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: c2d1b6e9-5bf9-4ff4-9069-92f8516c0148
  resourceVersion: "1066"
  uid: 3ec9bb6e-a520-4deb-83c9-45bed8a9657c
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: desk
    dataSecretName: desk
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
    nodeDrainTimeoutSeconds: 30
    nodeVolumeDetachTimeoutSeconds: 1800
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: desk
  providerID: host://default/desk
  version: v1.36.3
status:
  addresses:
  - address: desk
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:04Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T03:52:04Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:51:57Z"
    message: ""
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-30T03:51:56Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-30T03:52:02Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-30T03:52:04Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-30T03:52:02Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-30T03:51:56Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-30T03:51:53Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-30T03:51:56Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-30T03:52:04Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-30T03:52:02Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-30T03:52:04Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-30T03:52:04Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-30T03:52:06Z"
  nodeInfo:
    architecture: amd64
    bootID: 495ac335-31b0-4f52-980f-8ea58933322b
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 0d6a1462-c98b-49ad-a020-a87bed2c5e7b
    operatingSystem: linux
    osImage: simulated
    systemUUID: 0d6a1462-c98b-49ad-a020-a87bed2c5e7b
  nodeRef:
    name: desk
  observedGeneration: 3
  phase: Running
