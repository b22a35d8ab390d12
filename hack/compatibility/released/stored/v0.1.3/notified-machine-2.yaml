apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  creationTimestamp: "2026-12-29T06:37:53Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: notified
    cluster.x-k8s.io/set-name: notified-tgvn5
    machine-template-hash: 632611825-tgvn5
  name: notified-tgvn5-rd9nv
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: notified-tgvn5
    uid: f49d727b-e9ba-41c4-909c-2b1d0b046a9a
  resourceVersion: "1134"
  uid: b8a1d5e4-30e3-4170-a229-6f35cde34ced
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: notified-tgvn5-rd9nv
    dataSecretName: notified-tgvn5-rd9nv
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: notified-tgvn5-rd9nv
  providerID: host://default/notified-tgvn5-rd9nv
  version: v1.36.3
status:
  addresses:
  - address: notified-tgvn5-rd9nv
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-29T06:38:08Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T06:38:08Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:37:55Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-29T06:37:55Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-29T06:38:04Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-29T06:38:08Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-29T06:38:04Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-29T06:37:55Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-29T06:38:21Z"
    message: The Node has the taints of its ScheduledPools (revision dkrnmvg9c3lh)
    observedGeneration: 3
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-29T06:38:21Z"
    message: ""
    observedGeneration: 3
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-29T06:37:53Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-29T06:37:55Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-29T06:38:08Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-29T06:38:05Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-29T06:38:08Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-29T06:38:08Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-29T06:38:16Z"
  nodeInfo:
    architecture: amd64
    bootID: 4c43231a-c749-49da-bda3-1a1f1b0af21a
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 4ba5465c-539c-480f-a660-0e3073113cb9
    operatingSystem: linux
    osImage: simulated
    systemUUID: 4ba5465c-539c-480f-a660-0e3073113cb9
  nodeRef:
    name: notified-tgvn5-rd9nv
  observedGeneration: 3
  phase: Running
