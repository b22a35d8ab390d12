apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  creationTimestamp: "2026-12-29T06:37:55Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2026-12-29T06:39:32Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 4
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: draining
    cluster.x-k8s.io/set-name: draining-xh24q
    machine-template-hash: 632611825-xh24q
  name: draining-xh24q-6srng
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: draining-xh24q
    uid: 93a8d3be-68e3-4444-ba74-516ddca9fa59
  resourceVersion: "1249"
  uid: a45ab169-25e4-42d8-9732-d7a062ab4a4f
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: draining-xh24q-6srng
    dataSecretName: draining-xh24q-6srng
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: draining-xh24q-6srng
  providerID: host://default/draining-xh24q-6srng
  version: v1.36.3
status:
  addresses:
  - address: draining-xh24q-6srng
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-29T06:39:34Z"
    message: ""
    observedGeneration: 4
    reason: NotReady
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-29T06:39:34Z"
    message: '* Deleting: Machine deletion in progress, stage: DrainingNode'
    observedGeneration: 4
    reason: NotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:37:59Z"
    message: ""
    observedGeneration: 4
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-29T06:37:58Z"
    message: ""
    observedGeneration: 4
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-29T06:38:09Z"
    message: ""
    observedGeneration: 4
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-29T06:38:13Z"
    message: ""
    observedGeneration: 4
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-29T06:38:08Z"
    message: ""
    observedGeneration: 4
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-29T06:37:59Z"
    message: ""
    observedGeneration: 4
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-29T06:37:55Z"
    message: ""
    observedGeneration: 4
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-29T06:39:34Z"
    message: |-
      Drain not completed yet (started at 2026-12-29T06:39:33Z):
      * Pod default/draining-xh24q-6srng: cannot evict pod as it would violate the pod's disruption budget. The disruption budget draining-xh24q-6srng needs 1 healthy pods and has 1 currently
    observedGeneration: 4
    reason: DrainingNode
    status: "True"
    type: Deleting
  deletion:
    nodeDrainStartTime: "2026-12-29T06:39:33Z"
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-29T06:39:34Z"
        message: |-
          Drain not completed yet (started at 2026-12-29T06:39:33Z):
          * Pod default/draining-xh24q-6srng: cannot evict pod as it would violate the pod's disruption budget. The disruption budget draining-xh24q-6srng needs 1 healthy pods and has 1 currently
        reason: Draining
        severity: Info
        status: "False"
        type: Ready
      - lastTransitionTime: "2026-12-29T06:38:09Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-29T06:39:34Z"
        message: |-
          Drain not completed yet (started at 2026-12-29T06:39:33Z):
          * Pod default/draining-xh24q-6srng: cannot evict pod as it would violate the pod's disruption budget. The disruption budget draining-xh24q-6srng needs 1 healthy pods and has 1 currently
        reason: Draining
        severity: Info
        status: "False"
        type: DrainingSucceeded
      - lastTransitionTime: "2026-12-29T06:38:13Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-29T06:38:13Z"
        status: "True"
        type: NodeHealthy
      - lastTransitionTime: "2026-12-29T06:39:33Z"
        status: "True"
        type: PreDrainDeleteHookSucceeded
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-29T06:39:34Z"
  nodeInfo:
    architecture: amd64
    bootID: fce1ecaa-dcdc-4be5-9943-aea073b1f67e
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: f8309371-7a37-450b-b879-9f09c03e4788
    operatingSystem: linux
    osImage: simulated
    systemUUID: f8309371-7a37-450b-b879-9f09c03e4788
  nodeRef:
    name: draining-xh24q-6srng
  observedGeneration: 4
  phase: Deleting
