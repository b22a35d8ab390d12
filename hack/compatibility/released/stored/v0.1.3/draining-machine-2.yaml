apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  creationTimestamp: "2026-12-29T06:37:54Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: draining
    cluster.x-k8s.io/set-name: draining-xh24q
    machine-template-hash: 632611825-xh24q
  name: draining-xh24q-fxpbj
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: draining-xh24q
    uid: 93a8d3be-68e3-4444-ba74-516ddca9fa59
  resourceVersion: "946"
  uid: 4b02db5b-7f58-4a3e-b1d4-239e41e90c47
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: draining-xh24q-fxpbj
    dataSecretName: draining-xh24q-fxpbj
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: draining-xh24q-fxpbj
  providerID: host://default/draining-xh24q-fxpbj
  version: v1.36.3
status:
  addresses:
  - address: draining-xh24q-fxpbj
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-29T06:38:10Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T06:38:10Z"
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
  - lastTransitionTime: "2026-12-29T06:38:06Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-29T06:38:10Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-29T06:38:06Z"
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
  - lastTransitionTime: "2026-12-29T06:37:54Z"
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
      - lastTransitionTime: "2026-12-29T06:38:12Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-29T06:38:06Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-29T06:38:12Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-29T06:38:12Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-29T06:38:10Z"
  nodeInfo:
    architecture: amd64
    bootID: 20b908b9-c5e5-4ef1-9159-6b67d7b82a32
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 2fb1ea86-0e5f-452e-a57a-312fca050228
    operatingSystem: linux
    osImage: simulated
    systemUUID: 2fb1ea86-0e5f-452e-a57a-312fca050228
  nodeRef:
    name: draining-xh24q-fxpbj
  observedGeneration: 3
  phase: Running
