apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    5spot.finos.org/pool-shutdown: '{"stage":"Draining","since":"2027-01-10T07:48:51Z","drainLimit":{"timeout":"2s","of":["batch"]},"attempt":{"request":"2027-01-10T07:48:53.454133477Z","cordonedNode":"batch-zhw8p-2qrcs","cordonOrigin":"5spot-controller
      2027-01-10T07:48:53Z","over":true,"lossReason":"DrainTimedOut","message":"The
      drain of Machine batch-zhw8p-2qrcs timed out, so the remaining Pods are deleted
      before their host. The remedy depends on why they stayed or returned (see docs/troubleshooting.md#a-drain-timed-out).
      Still running (1): default/batch-zhw8p-2qrcs. Last report: Drain not completed
      yet (started at 2027-01-10T07:48:53Z):\n* Pod default/batch-zhw8p-2qrcs: cannot
      evict pod as it would violate the pod''s disruption budget. The disruption budget
      batch-zhw8p-2qrcs needs 1 healthy pods and has 1 currently","eventMessage":"The
      drain of Machine batch-zhw8p-2qrcs timed out, so the remaining Pods are deleted
      before their host. The remedy depends on why they stayed or returned (see docs/troubleshooting.md#a-drain-timed-out).
      Still running (1): default/batch-zhw8p-2qrcs. Last report: Drain not completed
      yet (started at 2027-01-10T07:48:53Z):\n* Pod default/batch-zhw8p-2qrcs: cannot
      evict pod as it would violate the pod''s disruption budget. The disruption budget
      batch-zhw8p-2qrcs needs 1 healthy pods and has 1 currently"}}'
    5spot.finos.org/shutdown-since.drain-start: "2027-01-10T07:48:53.454133477Z"
    5spot.finos.org/shutdown-since.drain-stop: '{"drainStart":"2027-01-10T07:48:53.454133477Z","deadline":"2027-01-10T07:49:56.242513528Z","givenUp":["default/batch-zhw8p-2qrcs"],"givenUpAt":"2027-01-10T07:48:56.161718126Z","report":"Drain
      not completed yet (started at 2027-01-10T07:48:53Z):\n* Pod default/batch-zhw8p-2qrcs:
      cannot evict pod as it would violate the pod''s disruption budget. The disruption
      budget batch-zhw8p-2qrcs needs 1 healthy pods and has 1 currently"}'
  creationTimestamp: "2027-01-10T07:48:46Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
    cluster.x-k8s.io/deployment-name: batch
    cluster.x-k8s.io/set-name: batch-zhw8p
    machine-template-hash: 632611825-zhw8p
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
          k:{"uid":"9f973091-a417-44da-b514-23ead7c85e34"}: {}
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
    time: "2027-01-10T07:48:46Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:bootstrap:
          f:dataSecretName: {}
        f:providerID: {}
    manager: capi-core
    operation: Update
    time: "2027-01-10T07:48:50Z"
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
    time: "2027-01-10T07:48:51Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/pool-shutdown: {}
          f:5spot.finos.org/shutdown-since.drain-start: {}
          f:5spot.finos.org/shutdown-since.drain-stop: {}
    manager: manager
    operation: Update
    time: "2027-01-10T07:48:56Z"
  name: batch-zhw8p-2qrcs
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachineSet
    name: batch-zhw8p
    uid: 9f973091-a417-44da-b514-23ead7c85e34
  resourceVersion: "1116"
  uid: 2e25b4cf-9af4-4491-b589-587828f03cf0
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: batch-zhw8p-2qrcs
    dataSecretName: batch-zhw8p-2qrcs
  clusterName: shop
  deletion:
    nodeDeletionTimeoutSeconds: 10
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: batch-zhw8p-2qrcs
  providerID: host://default/batch-zhw8p-2qrcs
  version: v1.36.3
status:
  addresses:
  - address: batch-zhw8p-2qrcs
    type: Hostname
  conditions:
  - lastTransitionTime: "2027-01-10T07:48:50Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T07:48:50Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T07:48:48Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: UpToDate
  - lastTransitionTime: "2027-01-10T07:48:47Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2027-01-10T07:48:49Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2027-01-10T07:48:50Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2027-01-10T07:48:49Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2027-01-10T07:48:48Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2027-01-10T07:48:46Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-10T07:48:48Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2027-01-10T07:48:50Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-10T07:48:50Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2027-01-10T07:48:50Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2027-01-10T07:48:50Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2027-01-10T07:48:50Z"
  nodeInfo:
    architecture: amd64
    bootID: 96d9f277-84ca-4ece-842c-af9009c19818
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 79fa782e-47fd-4582-b471-ede52f9560d1
    operatingSystem: linux
    osImage: simulated
    systemUUID: 79fa782e-47fd-4582-b471-ede52f9560d1
  nodeRef:
    name: batch-zhw8p-2qrcs
  observedGeneration: 3
  phase: Running
