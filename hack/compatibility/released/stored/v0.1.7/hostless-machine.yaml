apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/source-hash: 5b5d68ed53c03c73
  creationTimestamp: "2027-01-01T06:36:46Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 2
  labels:
    5spot.finos.org/scheduled-machine: lab
    cluster.x-k8s.io/cluster-name: shop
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
    time: "2027-01-01T06:36:52Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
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
          k:{"uid":"b81533c0-3412-463a-b53f-ac9d80946c1b"}: {}
          k:{"uid":"b8e4ed4e-fcd0-435d-881d-c95f104fedc1"}: {}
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
        f:failureDomain: {}
        f:infrastructureRef:
          .: {}
          f:apiGroup: {}
          f:kind: {}
          f:name: {}
        f:version: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-01T06:36:46Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:bootstrap:
          f:dataSecretName: {}
    manager: capi-core
    operation: Update
    time: "2027-01-01T06:36:48Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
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
        f:lastUpdated: {}
        f:observedGeneration: {}
        f:phase: {}
    manager: capi-core
    operation: Update
    subresource: status
    time: "2027-01-01T06:36:49Z"
  name: lab
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ScheduledMachine
    name: lab
    uid: b81533c0-3412-463a-b53f-ac9d80946c1b
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: b8e4ed4e-fcd0-435d-881d-c95f104fedc1
  resourceVersion: "811"
  uid: f72ecd72-2e3a-43ca-87d4-8165af5e3728
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: lab
    dataSecretName: lab
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
    nodeDrainTimeoutSeconds: 30
    nodeVolumeDetachTimeoutSeconds: 1800
  failureDomain: rack-1
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: lab
  version: v1.36.3
status:
  conditions:
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 2
    reason: NotReady
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: |-
      * InfrastructureReady: 0 of 2 completed
      * NodeHealthy: Waiting for HostMachine to report spec.providerID
    observedGeneration: 2
    reason: NotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 2
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: 0 of 2 completed
    observedGeneration: 2
    reason: NotReady
    status: "False"
    type: InfrastructureReady
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: Waiting for HostMachine to report spec.providerID
    observedGeneration: 2
    reason: InspectionFailed
    status: Unknown
    type: NodeHealthy
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: Waiting for HostMachine to report spec.providerID
    observedGeneration: 2
    reason: InspectionFailed
    status: Unknown
    type: NodeReady
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 2
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 2
    reason: NotDeleting
    status: "False"
    type: Deleting
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    reason: UpToDate
    status: "True"
    type: UpToDate
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2027-01-01T06:36:48Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-01T06:36:49Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2027-01-01T06:36:46Z"
        message: 0 of 2 completed
        reason: NotReady
        status: "False"
        type: InfrastructureReady
      - lastTransitionTime: "2027-01-01T06:36:47Z"
        reason: WaitingForNodeRef
        severity: Info
        status: "False"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
  lastUpdated: "2027-01-01T06:36:48Z"
  observedGeneration: 2
  phase: Provisioning
