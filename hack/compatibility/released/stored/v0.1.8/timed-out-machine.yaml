apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/pool-shutdown: '{"stage":"Removing","drainLimit":{"timeout":"2s","of":["db"]},"timedOut":"Drain
      not completed yet (started at 2027-01-01T20:03:15Z):\n* Pod default/db-5vr25-ldsdh:
      cannot evict pod as it would violate the pod''s disruption budget. The disruption
      budget db-5vr25-ldsdh needs 1 healthy pods and has 1 currently"}'
    machine.cluster.x-k8s.io/exclude-node-draining: 5spot-pools
  creationTimestamp: "2027-01-01T20:03:03Z"
  deletionGracePeriodSeconds: 0
  deletionTimestamp: "2027-01-01T20:03:14Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 4
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: db
    cluster.x-k8s.io/set-name: db-5vr25
    machine-template-hash: 1848184115-5vr25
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
          k:{"uid":"fff51825-34f7-4613-93d2-fe53d7af6939"}: {}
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
    time: "2027-01-01T20:03:03Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:bootstrap:
          f:dataSecretName: {}
        f:providerID: {}
    manager: capi-core
    operation: Update
    time: "2027-01-01T20:03:07Z"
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
        f:deletion:
          .: {}
          f:nodeDrainStartTime: {}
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
    time: "2027-01-01T20:03:15Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/pool-shutdown: {}
          f:machine.cluster.x-k8s.io/exclude-node-draining: {}
    manager: 5spot-in-process-1
    operation: Update
    time: "2027-01-01T20:03:17Z"
  name: db-5vr25-ldsdh
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: db-5vr25
    uid: fff51825-34f7-4613-93d2-fe53d7af6939
  resourceVersion: "1286"
  uid: 9303740d-33ab-4332-9552-35c430afb122
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: db-5vr25-ldsdh
    dataSecretName: db-5vr25-ldsdh
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: db-5vr25-ldsdh
  providerID: host://default/db-5vr25-ldsdh
  version: v1.36.3
status:
  addresses:
  - address: db-5vr25-ldsdh
    type: Hostname
  conditions:
  - lastTransitionTime: "2027-01-01T20:03:15Z"
    message: ""
    observedGeneration: 4
    reason: NotReady
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-01T20:03:15Z"
    message: '* Deleting: Machine deletion in progress, stage: DrainingNode'
    observedGeneration: 4
    reason: NotReady
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T20:03:04Z"
    message: ""
    observedGeneration: 4
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2027-01-01T20:03:04Z"
    message: ""
    observedGeneration: 4
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2027-01-01T20:03:06Z"
    message: ""
    observedGeneration: 4
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2027-01-01T20:03:06Z"
    message: ""
    observedGeneration: 4
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2027-01-01T20:03:06Z"
    message: ""
    observedGeneration: 4
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2027-01-01T20:03:04Z"
    message: ""
    observedGeneration: 4
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2027-01-01T20:03:03Z"
    message: ""
    observedGeneration: 4
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-01T20:03:15Z"
    message: |-
      Drain not completed yet (started at 2027-01-01T20:03:15Z):
      * Pod default/db-5vr25-ldsdh: cannot evict pod as it would violate the pod's disruption budget. The disruption budget db-5vr25-ldsdh needs 1 healthy pods and has 1 currently
    observedGeneration: 4
    reason: DrainingNode
    status: "True"
    type: Deleting
  deletion:
    nodeDrainStartTime: "2027-01-01T20:03:15Z"
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2027-01-01T20:03:15Z"
        message: |-
          Drain not completed yet (started at 2027-01-01T20:03:15Z):
          * Pod default/db-5vr25-ldsdh: cannot evict pod as it would violate the pod's disruption budget. The disruption budget db-5vr25-ldsdh needs 1 healthy pods and has 1 currently
        reason: Draining
        severity: Info
        status: "False"
        type: Ready
      - lastTransitionTime: "2027-01-01T20:03:06Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2027-01-01T20:03:15Z"
        message: |-
          Drain not completed yet (started at 2027-01-01T20:03:15Z):
          * Pod default/db-5vr25-ldsdh: cannot evict pod as it would violate the pod's disruption budget. The disruption budget db-5vr25-ldsdh needs 1 healthy pods and has 1 currently
        reason: Draining
        severity: Info
        status: "False"
        type: DrainingSucceeded
      - lastTransitionTime: "2027-01-01T20:03:06Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2027-01-01T20:03:06Z"
        status: "True"
        type: NodeHealthy
      - lastTransitionTime: "2027-01-01T20:03:15Z"
        status: "True"
        type: PreDrainDeleteHookSucceeded
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2027-01-01T20:03:15Z"
  nodeInfo:
    architecture: amd64
    bootID: 59fab820-35e9-40d3-9a53-6ff44d8c6a49
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 74399f33-e023-4ad9-a3d6-d4f4141b2d33
    operatingSystem: linux
    osImage: simulated
    systemUUID: 74399f33-e023-4ad9-a3d6-d4f4141b2d33
  nodeRef:
    name: db-5vr25-ldsdh
  observedGeneration: 4
  phase: Deleting
