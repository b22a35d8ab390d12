apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/pool-shutdown: '{"stage":"Removing","drainLimit":{"timeout":"10m0s","of":["draining"]}}'
  creationTimestamp: "2026-12-30T03:51:44Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-30T03:52:22Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 4
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: draining
    cluster.x-k8s.io/set-name: draining-hlsnn
    machine-template-hash: 632611825-hlsnn
  name: draining-hlsnn-56l6s
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: draining-hlsnn
    uid: 55bcfd7a-2761-4e4d-8e67-aaf86837794a
  resourceVersion: "1318"
  uid: 65a82089-7d7b-4450-a395-43ad921587a3
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: draining-hlsnn-56l6s
    dataSecretName: draining-hlsnn-56l6s
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: draining-hlsnn-56l6s
  providerID: host://default/draining-hlsnn-56l6s
  version: v1.36.3
status:
  addresses:
  - address: draining-hlsnn-56l6s
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:24Z"
    message: ""
    observedGeneration: 4
    reason: NotReady
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-30T03:52:24Z"
    message: '* Deleting: Machine deletion in progress, stage: DrainingNode'
    observedGeneration: 4
    reason: NotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:51:48Z"
    message: ""
    observedGeneration: 4
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-30T03:51:48Z"
    message: ""
    observedGeneration: 4
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-30T03:51:54Z"
    message: ""
    observedGeneration: 4
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-30T03:51:58Z"
    message: ""
    observedGeneration: 4
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-30T03:51:54Z"
    message: ""
    observedGeneration: 4
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-30T03:51:48Z"
    message: ""
    observedGeneration: 4
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-30T03:51:46Z"
    message: ""
    observedGeneration: 4
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-30T03:52:24Z"
    message: |-
      Drain not completed yet (started at 2026-12-30T03:52:23Z):
      * Pod default/draining-hlsnn-56l6s: cannot evict pod as it would violate the pod's disruption budget. The disruption budget draining-hlsnn-56l6s needs 1 healthy pods and has 1 currently
    observedGeneration: 4
    reason: DrainingNode
    status: "True"
    type: Deleting
  deletion:
    nodeDrainStartTime: "2026-12-30T03:52:23Z"
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-30T03:52:24Z"
        message: |-
          Drain not completed yet (started at 2026-12-30T03:52:23Z):
          * Pod default/draining-hlsnn-56l6s: cannot evict pod as it would violate the pod's disruption budget. The disruption budget draining-hlsnn-56l6s needs 1 healthy pods and has 1 currently
        reason: Draining
        severity: Info
        status: "False"
        type: Ready
      - lastTransitionTime: "2026-12-30T03:51:56Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-30T03:52:24Z"
        message: |-
          Drain not completed yet (started at 2026-12-30T03:52:23Z):
          * Pod default/draining-hlsnn-56l6s: cannot evict pod as it would violate the pod's disruption budget. The disruption budget draining-hlsnn-56l6s needs 1 healthy pods and has 1 currently
        reason: Draining
        severity: Info
        status: "False"
        type: DrainingSucceeded
      - lastTransitionTime: "2026-12-30T03:51:59Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-30T03:51:59Z"
        status: "True"
        type: NodeHealthy
      - lastTransitionTime: "2026-12-30T03:52:23Z"
        status: "True"
        type: PreDrainDeleteHookSucceeded
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-30T03:52:24Z"
  nodeInfo:
    architecture: amd64
    bootID: 3fb8fc57-5905-478b-bfec-2b0415924485
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 24056271-1435-4c79-8281-050eac1cd2e8
    operatingSystem: linux
    osImage: simulated
    systemUUID: 24056271-1435-4c79-8281-050eac1cd2e8
  nodeRef:
    name: draining-hlsnn-56l6s
  observedGeneration: 4
  phase: Deleting
