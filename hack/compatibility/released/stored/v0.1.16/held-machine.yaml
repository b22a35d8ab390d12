apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/initial-taints: '{"since":"2027-01-08T15:43:59Z","taints":[{"key":"team","value":"ci","effect":"NoSchedule"}]}'
    5spot.finos.org/source-hash: 17228734afe45c18
  creationTimestamp: "2027-01-08T15:43:59Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    5spot.finos.org/scheduled-machine: host-2
    cluster.x-k8s.io/cluster-name: mornings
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
    time: "2027-01-08T15:44:05Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/initial-taints: {}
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
          k:{"uid":"4d5ac85f-82f5-4888-a8e8-f1a86bd7364c"}: {}
          k:{"uid":"a5ee7a8b-b748-4279-a1e6-56dfafa5b3b1"}: {}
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
    time: "2027-01-08T15:43:59Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:bootstrap:
          f:dataSecretName: {}
        f:providerID: {}
    manager: capi-core
    operation: Update
    time: "2027-01-08T15:44:03Z"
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
    time: "2027-01-08T15:44:04Z"
  name: host-2
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ScheduledMachine
    name: host-2
    uid: a5ee7a8b-b748-4279-a1e6-56dfafa5b3b1
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: mornings
    uid: 4d5ac85f-82f5-4888-a8e8-f1a86bd7364c
  resourceVersion: "685"
  uid: d86aaaed-246f-48f4-8d6e-4128052eef6e
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: host-2
    dataSecretName: host-2
  clusterName: mornings
  deletion:
    nodeDeletionTimeoutSeconds: 10
    nodeDrainTimeoutSeconds: 1
    nodeVolumeDetachTimeoutSeconds: 1800
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: host-2
  providerID: host://default/host-2
  version: v1.36.3
status:
  addresses:
  - address: host-2
    type: Hostname
  conditions:
  - lastTransitionTime: "2027-01-08T15:44:01Z"
    message: ""
    observedGeneration: 3
    reason: NotReady
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-08T15:44:01Z"
    message: |-
      * NodeHealthy:
        * Node.Ready: the simulated machine is not ready
    observedGeneration: 3
    reason: NotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-08T15:44:02Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2027-01-08T15:44:02Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2027-01-08T15:44:03Z"
    message: '* Node.Ready: the simulated machine is not ready'
    observedGeneration: 3
    reason: NodeNotHealthy
    status: "False"
    type: NodeHealthy
  - lastTransitionTime: "2027-01-08T15:44:02Z"
    message: '* Node.Ready: the simulated machine is not ready'
    observedGeneration: 3
    reason: NodeNotReady
    status: "False"
    type: NodeReady
  - lastTransitionTime: "2027-01-08T15:44:01Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2027-01-08T15:43:59Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-08T15:44:01Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  - lastTransitionTime: "2027-01-08T15:44:00Z"
    message: ""
    reason: UpToDate
    status: "True"
    type: UpToDate
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2027-01-08T15:44:03Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-08T15:44:03Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2027-01-08T15:44:03Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2027-01-08T15:44:03Z"
        message: Node condition Ready is False
        reason: NodeConditionsFailed
        severity: Warning
        status: "False"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2027-01-08T15:44:03Z"
  nodeInfo:
    architecture: amd64
    bootID: 58f1a256-b46a-4307-aea3-7166c4be1c6e
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 208760f7-9874-4f88-b3d5-3d1958945b8d
    operatingSystem: linux
    osImage: simulated
    systemUUID: 208760f7-9874-4f88-b3d5-3d1958945b8d
  nodeRef:
    name: host-2
  observedGeneration: 3
  phase: Running
