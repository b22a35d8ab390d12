apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  annotations:
    5spot.finos.org/shutdown-since: "2026-12-21T13:09:49.743365939Z"
  creationTimestamp: "2026-12-21T13:09:33Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 2
  labels:
    team: batch
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/shutdown-since: {}
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
        f:ownerReferences:
          .: {}
          k:{"uid":"0ed635e4-0e12-4c2e-87c8-87be9a78a6c1"}: {}
    manager: 5spot-in-process-1
    operation: Update
    time: "2026-12-21T13:09:49Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:appliedNodeTaints: {}
        f:bootstrapRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:namespace: {}
        f:conditions:
          .: {}
          k:{"type":"MachineReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"NodeTainted"}:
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
          k:{"type":"ScheduleActive"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ScheduleValid"}:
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
        f:inSchedule: {}
        f:infrastructureRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:namespace: {}
        f:lastScheduledTime: {}
        f:machineRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:namespace: {}
        f:nextActivation: {}
        f:nextChange: {}
        f:nextCleanup: {}
        f:nodeRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:uid: {}
        f:observedGeneration: {}
        f:phase: {}
        f:providerID: {}
    manager: 5spot-in-process-1
    operation: Update
    subresource: status
    time: "2026-12-21T13:09:49Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:labels:
          .: {}
          f:team: {}
      f:spec:
        .: {}
        f:bootstrapSpec:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:metadata:
            .: {}
            f:annotations:
              .: {}
              f:example.com/note: {}
            f:labels:
              .: {}
              f:team: {}
          f:spec: {}
        f:clusterName: {}
        f:gracefulShutdownTimeout: {}
        f:infrastructureSpec:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:spec: {}
        f:killSwitch: {}
        f:machineTemplate:
          .: {}
          f:annotations:
            .: {}
            f:example.com/note: {}
          f:labels:
            .: {}
            f:team: {}
        f:nodeDrainTimeout: {}
        f:nodeTaints:
          .: {}
          k:{"effect":"NoExecute","key":"dedicated"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:value: {}
          k:{"effect":"NoSchedule","key":"workload"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:value: {}
          k:{"effect":"PreferNoSchedule","key":"spot"}:
            .: {}
            f:effect: {}
            f:key: {}
        f:priority: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:exceptions: {}
          f:timezone: {}
          f:windows: {}
        f:version: {}
    manager: recorder.test
    operation: Update
    time: "2026-12-21T13:09:49Z"
  name: batch-worker
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: my-cluster
    uid: 0ed635e4-0e12-4c2e-87c8-87be9a78a6c1
  resourceVersion: "629"
  uid: cf9a2dee-1929-4c0d-a1e4-a85cfb1cc553
spec:
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    metadata:
      annotations:
        example.com/note: hello
      labels:
        team: batch
    spec: {}
  clusterName: my-cluster
  gracefulShutdownTimeout: 1h
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec: {}
  killSwitch: false
  machineTemplate:
    annotations:
      example.com/note: hello
    labels:
      team: batch
  nodeDrainTimeout: 30s
  nodeTaints:
  - effect: NoSchedule
    key: workload
    value: batch
  - effect: NoExecute
    key: dedicated
    value: ml
  - effect: PreferNoSchedule
    key: spot
  priority: 60
  schedule:
    enabled: true
    exceptions:
    - active: false
      from: "2027-12-24"
      to: "2027-12-26"
    - active: false
      from: "2026-01-01"
      to: "2027-01-31"
    timezone: Europe/Berlin
    windows:
    - days:
      - mon-sun
      end: "00:00"
      start: "00:00"
  version: v1.36.3
status:
  appliedNodeTaints:
  - effect: NoExecute
    key: dedicated
    value: ml
  - effect: PreferNoSchedule
    key: spot
  - effect: NoSchedule
    key: workload
    value: batch
  bootstrapRef:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    name: batch-worker
    namespace: default
  conditions:
  - lastTransitionTime: "2026-12-21T13:09:49Z"
    message: 'MachineReady: Machine batch-worker is deleted at 2026-12-21T14:09:49Z
      unless the window opens again'
    observedGeneration: 2
    reason: ShuttingDown
    status: "False"
    type: Ready
  - lastTransitionTime: "2026-12-21T13:09:49Z"
    message: Machine batch-worker is deleted at 2026-12-21T14:09:49Z unless the window
      opens again
    observedGeneration: 2
    reason: ShuttingDown
    status: "False"
    type: MachineReady
  - lastTransitionTime: "2026-12-21T13:09:37Z"
    message: ""
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-21T13:09:49Z"
    message: 'Inactive until Mon 2027-02-01 00:00 CET (Europe/Berlin): exceptions[1]
      forces 2026-01-01 to 2027-01-31 off.'
    observedGeneration: 2
    reason: ForcedOffByException
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-21T13:09:36Z"
    message: ""
    observedGeneration: 2
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2026-12-21T13:09:34Z"
    message: ""
    observedGeneration: 2
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-21T13:09:34Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: false
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    name: batch-worker
    namespace: default
  lastScheduledTime: "2026-12-21T13:09:36Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: batch-worker
    namespace: default
  nextActivation: "2027-01-31T23:00:00Z"
  nextChange: "2027-01-31T23:00:00Z"
  nextCleanup: "2027-12-23T23:00:00Z"
  nodeRef:
    apiVersion: v1
    kind: Node
    name: batch-worker
    uid: df9896a9-c0af-40bc-96a1-c9f32f316eb9
  observedGeneration: 2
  phase: ShuttingDown
  providerID: host://default/batch-worker
