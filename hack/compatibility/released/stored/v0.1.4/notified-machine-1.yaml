apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/pool-shutdown: '{"stage":"Notified","notices":["status-taint.cluster-autoscaler.kubernetes.io/5spot-closes-within-3h"],"drain":"2026-12-30T05:00:00Z"}'
  creationTimestamp: "2026-12-30T03:51:44Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: notified
    cluster.x-k8s.io/set-name: notified-5blpt
    machine-template-hash: 632611825-5blpt
  name: notified-5blpt-5tppw
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: notified-5blpt
    uid: 256561e9-4de0-4090-b7bd-f57b68881372
  resourceVersion: "1036"
  uid: 7b25bf3e-232b-494f-a338-4f19cf4aa73e
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: notified-5blpt-5tppw
    dataSecretName: notified-5blpt-5tppw
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: notified-5blpt-5tppw
  providerID: host://default/notified-5blpt-5tppw
  version: v1.36.3
status:
  addresses:
  - address: notified-5blpt-5tppw
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:01Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T03:52:01Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:51:49Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-30T03:51:48Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-30T03:51:59Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-30T03:52:01Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-30T03:51:59Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-30T03:51:49Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-30T03:52:04Z"
    message: The Node has the taints of its ScheduledPools (revision 1e5gxosnobvms)
    observedGeneration: 3
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-30T03:51:52Z"
    message: ""
    observedGeneration: 3
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-30T03:51:45Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-30T03:51:49Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-30T03:51:59Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-30T03:51:59Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-30T03:52:01Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-30T03:52:01Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-30T03:52:04Z"
  nodeInfo:
    architecture: amd64
    bootID: 91e1033e-234f-471b-93ed-94325deac5ce
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: d1f3cbfb-3ccf-45ef-a173-58bc681d177c
    operatingSystem: linux
    osImage: simulated
    systemUUID: d1f3cbfb-3ccf-45ef-a173-58bc681d177c
  nodeRef:
    name: notified-5blpt-5tppw
  observedGeneration: 3
  phase: Running
