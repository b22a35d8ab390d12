apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  annotations:
    example.com/note: hello
  creationTimestamp: "2026-12-21T13:09:36Z"
  finalizers:
  - machine.cluster.x-k8s.io
  generation: 3
  labels:
    5spot.finos.org/scheduled-machine: batch-worker
    cluster.x-k8s.io/cluster-name: my-cluster
    team: batch
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:example.com/note: {}
        f:finalizers:
          .: {}
          v:"machine.cluster.x-k8s.io": {}
        f:labels:
          .: {}
          f:5spot.finos.org/scheduled-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
          f:team: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"cf9a2dee-1929-4c0d-a1e4-a85cfb1cc553"}: {}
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
        f:infrastructureRef:
          .: {}
          f:apiGroup: {}
          f:kind: {}
          f:name: {}
        f:version: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-21T13:09:36Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:bootstrap:
          f:dataSecretName: {}
        f:providerID: {}
    manager: capi-core
    operation: Update
    time: "2026-12-21T13:09:37Z"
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
    time: "2026-12-21T13:09:37Z"
  name: batch-worker
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ScheduledMachine
    name: batch-worker
    uid: cf9a2dee-1929-4c0d-a1e4-a85cfb1cc553
  resourceVersion: "614"
  uid: cefe4715-de60-4202-aa69-01c147355445
spec:
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: HostConfig
      name: batch-worker
    dataSecretName: batch-worker
  clusterName: my-cluster
  deletion:
    nodeDeletionTimeoutSeconds: 10
    nodeDrainTimeoutSeconds: 30
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostMachine
    name: batch-worker
  providerID: host://default/batch-worker
  version: v1.36.3
status:
  addresses:
  - address: batch-worker
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 3
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 3
    reason: DataSecretAvailable
    status: "True"
    type: BootstrapConfigReady
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 3
    reason: Provisioned
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 3
    reason: NodeHealthy
    status: "True"
    type: NodeHealthy
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 3
    reason: NodeReady
    status: "True"
    type: NodeReady
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 3
    reason: NotUpdating
    status: "False"
    type: Updating
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2026-12-21T13:09:37Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-21T13:09:37Z"
        status: "True"
        type: BootstrapReady
      - lastTransitionTime: "2026-12-21T13:09:37Z"
        reason: Provisioned
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2026-12-21T13:09:37Z"
        status: "True"
        type: NodeHealthy
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  lastUpdated: "2026-12-21T13:09:37Z"
  nodeInfo:
    architecture: amd64
    bootID: f4f92a62-e9c8-44c5-afb6-f29e9970f799
    containerRuntimeVersion: simulated://1
    kernelVersion: simulated
    kubeProxyVersion: ""
    kubeletVersion: v1.36.3
    machineID: 2b9a5cfd-ca65-492a-9e86-599b3b75d800
    operatingSystem: linux
    osImage: simulated
    systemUUID: 2b9a5cfd-ca65-492a-9e86-599b3b75d800
  nodeRef:
    name: batch-worker
  observedGeneration: 3
  phase: Running
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfig
metadata:
  annotations:
    5spot.finos.org/source-hash: 288be26f9dc4e2d1
    example.com/note: hello
  creationTimestamp: "2026-12-21T13:09:35Z"
  generation: 1
  labels:
    5spot.finos.org/scheduled-machine: batch-worker
    cluster.x-k8s.io/cluster-name: my-cluster
    team: batch
  managedFields:
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/source-hash: {}
          f:example.com/note: {}
        f:labels:
          .: {}
          f:5spot.finos.org/scheduled-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
          f:team: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"cf9a2dee-1929-4c0d-a1e4-a85cfb1cc553"}: {}
      f:spec: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-21T13:09:35Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"cefe4715-de60-4202-aa69-01c147355445"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-21T13:09:36Z"
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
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
        f:dataSecretName: {}
        f:initialization:
          .: {}
          f:dataSecretCreated: {}
    manager: host-provider
    operation: Update
    subresource: status
    time: "2026-12-21T13:09:36Z"
  name: batch-worker
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: batch-worker
    uid: cf9a2dee-1929-4c0d-a1e4-a85cfb1cc553
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: batch-worker
    uid: cefe4715-de60-4202-aa69-01c147355445
  resourceVersion: "563"
  uid: 57245260-8e57-4c48-97fb-6a6be2954251
spec: {}
status:
  conditions:
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 1
    reason: DataSecretAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  dataSecretName: batch-worker
  initialization:
    dataSecretCreated: true
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachine
metadata:
  annotations:
    5spot.finos.org/source-hash: 90eca6c90fdbbed2
  creationTimestamp: "2026-12-21T13:09:35Z"
  finalizers:
  - infrastructure.cluster.x-k8s.io/hostmachine
  generation: 2
  labels:
    5spot.finos.org/scheduled-machine: batch-worker
    cluster.x-k8s.io/cluster-name: my-cluster
  managedFields:
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/source-hash: {}
        f:labels:
          .: {}
          f:5spot.finos.org/scheduled-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"cf9a2dee-1929-4c0d-a1e4-a85cfb1cc553"}: {}
      f:spec:
        .: {}
        f:backend: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-21T13:09:35Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"cefe4715-de60-4202-aa69-01c147355445"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-21T13:09:36Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"infrastructure.cluster.x-k8s.io/hostmachine": {}
      f:spec:
        f:providerID: {}
    manager: host-provider
    operation: Update
    time: "2026-12-21T13:09:36Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:addresses: {}
        f:conditions:
          .: {}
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
        f:initialization:
          .: {}
          f:provisioned: {}
        f:startTime: {}
    manager: host-provider
    operation: Update
    subresource: status
    time: "2026-12-21T13:09:37Z"
  name: batch-worker
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: batch-worker
    uid: cf9a2dee-1929-4c0d-a1e4-a85cfb1cc553
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: batch-worker
    uid: cefe4715-de60-4202-aa69-01c147355445
  resourceVersion: "601"
  uid: 2b9a5cfd-ca65-492a-9e86-599b3b75d800
spec:
  backend: simulated
  providerID: host://default/batch-worker
status:
  addresses:
  - address: batch-worker
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 2
    reason: Provisioned
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  initialization:
    provisioned: true
  startTime: "2026-12-21T13:09:37.026480Z"
