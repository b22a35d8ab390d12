apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/pool-shutdown: '{"stage":"Notified","notices":["status-taint.cluster-autoscaler.kubernetes.io/5spot-closes-within-2h"],"drain":"2026-12-29T08:00:00Z"}'
  creationTimestamp: "2026-12-29T06:37:55Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: notified
    cluster.x-k8s.io/set-name: notified-tgvn5
    machine-template-hash: 632611825-tgvn5
  name: notified-tgvn5-5cb27
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: notified-tgvn5
    uid: f49d727b-e9ba-41c4-909c-2b1d0b046a9a
  resourceVersion: "1130"
  uid: da664479-f6e0-4614-bcfb-709ae9ddddd0
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: notified-tgvn5-5cb27
    dataSecretName: notified-tgvn5-5cb27
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: notified-tgvn5-5cb27
  providerID: host://default/notified-tgvn5-5cb27
  version: v1.36.3
status:
  addresses:
  - address: notified-tgvn5-5cb27
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-29T06:38:16Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T06:38:16Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-29T06:38:13Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-29T06:38:16Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-29T06:38:13Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-29T06:38:23Z"
    message: The Node has the taints of its ScheduledPools (revision dkrnmvg9c3lh)
    observedGeneration: 3
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: ""
    observedGeneration: 3
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-29T06:37:55Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-29T06:38:12Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-29T06:38:12Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-29T06:38:19Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-29T06:38:19Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-29T06:38:22Z"
  nodeInfo:
    architecture: amd64
    bootID: 81fcbdd2-9d16-417e-9139-c505bb2a1836
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: e8b79813-d7cc-4dd1-844e-95aca6f81676
    operatingSystem: linux
    osImage: simulated
    systemUUID: e8b79813-d7cc-4dd1-844e-95aca6f81676
  nodeRef:
    name: notified-tgvn5-5cb27
  observedGeneration: 3
  phase: Running
