apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/pool-shutdown: '{"stage":"Closing","since":"2026-12-28T12:36:00Z","pods":1,"example":"default/job-1"}'
  creationTimestamp: "2026-12-28T12:35:22Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: closing
    cluster.x-k8s.io/set-name: closing-jczpv
    machine-template-hash: 632611825-jczpv
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          v:"machine.cluster.x-k8s.io": {}
        f:labels:
          f:cluster.x-k8s.io/cluster-name: {}
          f:cluster.x-k8s.io/deployment-name: {}
          f:cluster.x-k8s.io/set-name: {}
          f:machine-template-hash: {}
        f:ownerReferences:
          k:{"uid":"8fcefbad-14ff-4c19-bafe-ebab7dc0f5a1"}: {}
      f:spec:
        f:bootstrap:
          f:configRef:
            f:apiGroup: {}
            f:kind: {}
            f:name: {}
        f:clusterName: {}
        f:infrastructureRef:
          f:apiGroup: {}
          f:kind: {}
          f:name: {}
        f:version: {}
    manager: capi-machineset
    operation: Apply
    time: "2026-12-28T12:35:22Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:bootstrap:
          f:dataSecretName: {}
        f:providerID: {}
    manager: capi-core
    operation: Update
    time: "2026-12-28T12:35:26Z"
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
          k:{"type":"UpToDate"}:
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
    time: "2026-12-28T12:35:27Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/pool-shutdown: {}
    manager: manager
    operation: Update
    time: "2026-12-28T12:36:10Z"
  name: closing-jczpv-q5rlx
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: closing-jczpv
    uid: 8fcefbad-14ff-4c19-bafe-ebab7dc0f5a1
  resourceVersion: "1040"
  uid: 8c2ea0f0-5582-4f70-a667-f388bdfc8b05
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: closing-jczpv-q5rlx
    dataSecretName: closing-jczpv-q5rlx
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: closing-jczpv-q5rlx
  providerID: host://default/closing-jczpv-q5rlx
  version: v1.36.3
status:
  addresses:
  - address: closing-jczpv-q5rlx
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-28T12:35:26Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-28T12:35:26Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-28T12:35:23Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-28T12:35:23Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-28T12:35:25Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-28T12:35:26Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-28T12:35:25Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-28T12:35:23Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-28T12:35:22Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-28T12:35:23Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-28T12:35:26Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-28T12:35:25Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-28T12:35:26Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-28T12:35:26Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-28T12:35:26Z"
  nodeInfo:
    architecture: amd64
    bootID: d258b252-8f65-47fc-b0ce-1139fe55a35c
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: d4fa8679-88db-4bb4-920d-dc968e591985
    operatingSystem: linux
    osImage: simulated
    systemUUID: d4fa8679-88db-4bb4-920d-dc968e591985
  nodeRef:
    name: closing-jczpv-q5rlx
  observedGeneration: 3
  phase: Running
