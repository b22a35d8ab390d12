apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/from-pool: '{"labels":{"node.cluster.x-k8s.io/pool":"batch"},"taints":[{"key":"tenant","value":"a","effect":"NoSchedule","propagation":"Always"}]}'
    5spot.finos.org/source-hash: 17228734afe45c18
  creationTimestamp: "2027-01-02T10:57:52Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    5spot.finos.org/scheduled-machine: night
    cluster.x-k8s.io/cluster-name: from-class
    node.cluster.x-k8s.io/pool: batch
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"UpToDate"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
    manager: 5spot-controller
    operation: Apply
    subresource: status
    time: "2027-01-02T10:57:56Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/from-pool: {}
          f:5spot.finos.org/source-hash: {}
        f:finalizers:
          .: {}
          v:"machine.cluster.x-k8s.io": {}
        f:labels:
          .: {}
          f:5spot.finos.org/scheduled-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
          f:node.cluster.x-k8s.io/pool: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"672a36f6-e4b8-42f3-8d76-9d61a7a6a3aa"}: {}
          k:{"uid":"70595c90-ef65-4db5-a8c7-15deab16d73f"}: {}
      f:spec:
        .: {}
        f:bootstrap:
          .: {}
          f:configRef:
            .: {}
            f:apiGroup: {}
            f:kind: {}
            f:name: {}
        f:clusterName: {}
        f:deletion:
          .: {}
          f:nodeDrainTimeoutSeconds: {}
          f:nodeVolumeDetachTimeoutSeconds: {}
        f:infrastructureRef:
          .: {}
          f:apiGroup: {}
          f:kind: {}
          f:name: {}
        f:taints:
          .: {}
          k:{"effect":"NoSchedule","key":"tenant"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:propagation: {}
            f:value: {}
        f:version: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-02T10:57:52Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:bootstrap:
          f:dataSecretName: {}
        f:providerID: {}
    manager: capi-core
    operation: Update
    time: "2027-01-02T10:57:56Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"NodeTainted"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"TaintOwnershipConflict"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2027-01-02T10:57:56Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:addresses: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"BootstrapConfigReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Deleting"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"InfrastructureReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"NodeHealthy"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"NodeReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Paused"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Ready"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Updating"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:deprecated:
          .: {}
          f:v1beta1:
            .: {}
            f:conditions: {}
        f:initialization:
          .: {}
          f:bootstrapDataSecretCreated: {}
          f:infrastructureProvisioned: {}
        f:lastUpdated: {}
        f:nodeInfo:
          .: {}
          f:architecture: {}
          f:bootID: {}
          f:containerRuntimeVersion: {}
          f:kernelVersion: {}
          f:kubeProxyVersion: {}
          f:kubeletVersion: {}
          f:machineID: {}
          f:operatingSystem: {}
          f:osImage: {}
          f:systemUUID: {}
        f:nodeRef:
          .: {}
          f:name: {}
        f:observedGeneration: {}
        f:phase: {}
    manager: capi-core
    operation: Update
    subresource: status
    time: "2027-01-02T10:57:57Z"
  name: night
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ScheduledMachine
    name: night
    uid: 672a36f6-e4b8-42f3-8d76-9d61a7a6a3aa
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: from-class
    uid: 70595c90-ef65-4db5-a8c7-15deab16d73f
  resourceVersion: "722"
  uid: 6fdd2aa9-97a0-4bc9-b2cb-f505c15dbaaf
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: night
    dataSecretName: night
  clusterName: from-class
  deletion:
    nodeDeletionTimeoutSeconds: 10
    nodeDrainTimeoutSeconds: 300
    nodeVolumeDetachTimeoutSeconds: 1800
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: night
  providerID: host://default/night
  taints:
  - effect: NoSchedule
    key: tenant
    propagation: Always
    value: a
  version: v1.36.3
status:
  addresses:
  - address: night
    type: Hostname
  conditions:
  - lastTransitionTime: "2027-01-02T10:57:56Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-02T10:57:56Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-02T10:57:52Z"
    message: ""
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2027-01-02T10:57:54Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2027-01-02T10:57:56Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2027-01-02T10:57:53Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2027-01-02T10:57:56Z"
    message: ""
    observedGeneration: 3
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2027-01-02T10:57:52Z"
    message: ""
    observedGeneration: 3
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-02T10:57:52Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-02T10:57:53Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2027-01-02T10:57:56Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-02T10:57:56Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2027-01-02T10:57:56Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2027-01-02T10:57:56Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2027-01-02T10:57:56Z"
  nodeInfo:
    architecture: amd64
    bootID: c3448366-e198-4ebd-add8-c53c70456f28
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 90d5faa6-aaf9-48b2-a884-65bca5168bc1
    operatingSystem: linux
    osImage: simulated
    systemUUID: 90d5faa6-aaf9-48b2-a884-65bca5168bc1
  nodeRef:
    name: night
  observedGeneration: 3
  phase: Running
