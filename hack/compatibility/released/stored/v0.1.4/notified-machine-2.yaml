apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/pool-shutdown: '{"stage":"Notified","notices":["status-taint.cluster-autoscaler.kubernetes.io/5spot-closes-within-3h"],"drain":"2026-12-30T05:00:00Z"}'
  creationTimestamp: "2026-12-30T03:51:42Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: notified
    cluster.x-k8s.io/set-name: notified-5blpt
    machine-template-hash: 632611825-5blpt
  name: notified-5blpt-xltqt
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: notified-5blpt
    uid: 256561e9-4de0-4090-b7bd-f57b68881372
  resourceVersion: "1017"
  uid: eac5655c-8c32-4786-9795-28cc9e461060
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: notified-5blpt-xltqt
    dataSecretName: notified-5blpt-xltqt
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: notified-5blpt-xltqt
  providerID: host://default/notified-5blpt-xltqt
  version: v1.36.3
status:
  addresses:
  - address: notified-5blpt-xltqt
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-30T03:51:59Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T03:51:59Z"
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
  - lastTransitionTime: "2026-12-30T03:51:50Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-30T03:51:59Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-30T03:51:50Z"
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
  - lastTransitionTime: "2026-12-30T03:52:02Z"
    message: The Node has the taints of its ScheduledPools (revision 1e5gxosnobvms)
    observedGeneration: 3
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-30T03:51:54Z"
    message: ""
    observedGeneration: 3
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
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
      - lastTransitionTime: "2026-12-30T03:51:59Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-30T03:51:57Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-30T03:51:59Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-30T03:51:59Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-30T03:51:59Z"
  nodeInfo:
    architecture: amd64
    bootID: 307cee6c-ffc1-4bec-9662-5fae7c45ff2d
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 6287b240-fde6-4db0-b341-f1c5269cc664
    operatingSystem: linux
    osImage: simulated
    systemUUID: 6287b240-fde6-4db0-b341-f1c5269cc664
  nodeRef:
    name: notified-5blpt-xltqt
  observedGeneration: 3
  phase: Running
