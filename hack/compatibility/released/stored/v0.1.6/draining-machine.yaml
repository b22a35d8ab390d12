apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/shutdown-since: "2026-12-31T11:04:49.72634241Z"
    5spot.finos.org/shutdown-since.drain-start: "2026-12-31T11:04:49.889071805Z"
    5spot.finos.org/source-hash: 17228734afe45c18
  creationTimestamp: "2026-12-31T11:04:45Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    5spot.finos.org/scheduled-machine: worker
    cluster.x-k8s.io/cluster-name: prod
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
    time: "2026-12-31T11:04:49Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/shutdown-since: {}
          f:5spot.finos.org/shutdown-since.drain-start: {}
          f:5spot.finos.org/source-hash: {}
        f:finalizers:
          .: {}
          v:"machine.cluster.x-k8s.io": {}
        f:labels:
          .: {}
          f:5spot.finos.org/scheduled-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"b732c0cb-3188-44e2-9f4b-50eee101c1f5"}: {}
          k:{"uid":"bc5a8ebb-0f83-4982-b86d-d057ce82dd6f"}: {}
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
        f:version: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-31T11:04:49Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:bootstrap:
          f:dataSecretName: {}
        f:providerID: {}
    manager: capi-core
    operation: Update
    time: "2026-12-31T11:04:49Z"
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
    time: "2026-12-31T11:04:50Z"
  name: worker
  namespace: team
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ScheduledMachine
    name: worker
    uid: bc5a8ebb-0f83-4982-b86d-d057ce82dd6f
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: prod
    uid: b732c0cb-3188-44e2-9f4b-50eee101c1f5
  resourceVersion: "768"
  uid: f34dd58b-4570-4b6b-9baa-c4d53ddfa218
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: worker
    dataSecretName: worker
  clusterName: prod
  deletion:
    nodeDeletionTimeoutSeconds: 10
    nodeDrainTimeoutSeconds: 600
    nodeVolumeDetachTimeoutSeconds: 1800
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: worker
  providerID: host://team/worker
  version: v1.36.3
status:
  addresses:
  - address: worker
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-31T11:04:47Z"
    message: ""
    observedGeneration: 3
    reason: NotReady
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-31T11:04:49Z"
    message: '* NodeHealthy: Waiting for Cluster control plane to be initialized'
    observedGeneration: 3
    reason: ReadyUnknown
    status: Unknown
    type: Ready
  - lastTransitionTime: "2026-12-31T11:04:46Z"
    message: ""
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2026-12-31T11:04:47Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-31T11:04:48Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-31T11:04:47Z"
    message: Waiting for Cluster control plane to be initialized
    observedGeneration: 3
    reason: InspectionFailed
    status: Unknown
    type: NodeHealthy
  - lastTransitionTime: "2026-12-31T11:04:47Z"
    message: Waiting for Cluster control plane to be initialized
    observedGeneration: 3
    reason: InspectionFailed
    status: Unknown
    type: NodeReady
  - lastTransitionTime: "2026-12-31T11:04:47Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-31T11:04:45Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-31T11:04:47Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-31T11:04:49Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-31T11:04:49Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-31T11:04:49Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-31T11:04:49Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-31T11:04:49Z"
  nodeInfo:
    architecture: amd64
    bootID: 63cef76d-4200-4e63-baf0-91fabb26ed9b
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 91a6708d-e9c8-42a6-954f-fce970666e3d
    operatingSystem: linux
    osImage: simulated
    systemUUID: 91a6708d-e9c8-42a6-954f-fce970666e3d
  nodeRef:
    name: worker
  observedGeneration: 3
  phase: Running
