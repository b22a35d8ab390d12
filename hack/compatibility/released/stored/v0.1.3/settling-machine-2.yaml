apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  creationTimestamp: "2026-12-29T06:37:53Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: settling
    cluster.x-k8s.io/set-name: settling-psgdf
    machine-template-hash: 632611825-psgdf
  name: settling-psgdf-tljp7
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: settling-psgdf
    uid: c78430f3-90e7-4ae5-98a8-dbd20f61f541
  resourceVersion: "902"
  uid: e5b8da04-8680-4213-8533-ec8c3acb482d
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: settling-psgdf-tljp7
    dataSecretName: settling-psgdf-tljp7
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: settling-psgdf-tljp7
  providerID: host://default/settling-psgdf-tljp7
  version: v1.36.3
status:
  addresses:
  - address: settling-psgdf-tljp7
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
  - lastTransitionTime: "2026-12-29T06:37:54Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-29T06:37:54Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-29T06:38:00Z"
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
  - lastTransitionTime: "2026-12-29T06:37:58Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-29T06:37:54Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-29T06:37:53Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-29T06:37:54Z"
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
      - lastTransitionTime: "2026-12-29T06:37:58Z"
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
  lastUpdated: "2026-12-29T06:38:09Z"
  nodeInfo:
    architecture: amd64
    bootID: 06a0abc2-d736-4b18-aa73-518f0e4e59a6
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 90d0c501-84d7-40f1-9ffb-7486e9ca7377
    operatingSystem: linux
    osImage: simulated
    systemUUID: 90d0c501-84d7-40f1-9ffb-7486e9ca7377
  nodeRef:
    name: settling-psgdf-tljp7
  observedGeneration: 3
  phase: Running
