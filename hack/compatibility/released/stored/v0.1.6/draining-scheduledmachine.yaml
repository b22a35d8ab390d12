apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2026-12-31T11:04:45Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 2
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
    manager: manager
    operation: Update
    time: "2026-12-31T11:04:45Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:bootstrapSpec:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:spec: {}
        f:clusterName: {}
        f:gracefulShutdownTimeout: {}
        f:infrastructureSpec:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:spec: {}
        f:killSwitch: {}
        f:nodeDrainTimeout: {}
        f:nodeTaints:
          .: {}
          k:{"effect":"NoSchedule","key":"lent"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:value: {}
        f:nodeVolumeDetachTimeout: {}
        f:priority: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:timezone: {}
          f:windows: {}
        f:version: {}
    manager: operations.test
    operation: Update
    time: "2026-12-31T11:04:49Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:appliedNodeTaints: {}
        f:bootstrapRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:namespace: {}
        f:clusterRef:
          .: {}
          f:name: {}
          f:scheduledMachineUID: {}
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
          k:{"type":"MachineUpToDate"}:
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
          k:{"type":"ObjectsValid"}:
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
        f:nextSize: {}
        f:nextSizeTime: {}
        f:nodeRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:uid: {}
        f:observedGeneration: {}
        f:outcome:
          .: {}
          f:unwantedHosts:
            .: {}
            f:count: {}
            f:deadline: {}
            f:since: {}
        f:phase: {}
        f:providerID: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-31T11:04:50Z"
  name: worker
  namespace: team
  resourceVersion: "769"
  uid: bc5a8ebb-0f83-4982-b86d-d057ce82dd6f
spec:
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    spec: {}
  clusterName: prod
  gracefulShutdownTimeout: 0s
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec: {}
  killSwitch: false
  nodeDrainTimeout: 10m
  nodeTaints:
  - effect: NoSchedule
    key: lent
    value: "true"
  nodeVolumeDetachTimeout: 30m
  priority: 50
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "09:00"
      start: "06:00"
  version: v1.36.3
status:
  appliedNodeTaints:
  - effect: NoSchedule
    key: lent
    value: "true"
  bootstrapRef:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    name: worker
    namespace: team
  clusterRef:
    name: prod
    scheduledMachineUID: bc5a8ebb-0f83-4982-b86d-d057ce82dd6f
  conditions:
  - lastTransitionTime: "2026-12-31T11:04:46Z"
    message: |-
      MachineReady: Waiting to delete Machine worker: the manager is draining the Node (started 2026-12-31T11:04:49Z, times out 2026-12-31T11:14:49Z): Drain not completed yet (started at 2026-12-31T11:04:49Z):
      * Pod default/worker: cannot evict pod as it would violate the pod's disruption budget. The disruption budget worker needs 1 healthy pods and has 1 currently
    observedGeneration: 2
    reason: ShuttingDown
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T11:04:50Z"
    message: |-
      Waiting to delete Machine worker: the manager is draining the Node (started 2026-12-31T11:04:49Z, times out 2026-12-31T11:14:49Z): Drain not completed yet (started at 2026-12-31T11:04:49Z):
      * Pod default/worker: cannot evict pod as it would violate the pod's disruption budget. The disruption budget worker needs 1 healthy pods and has 1 currently
    observedGeneration: 2
    reason: ShuttingDown
    status: "False"
    type: MachineReady
  - lastTransitionTime: "2026-12-31T11:04:46Z"
    message: ""
    observedGeneration: 2
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2026-12-31T11:04:49Z"
    message: ""
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-31T11:04:45Z"
    message: ""
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2026-12-31T11:04:50Z"
    message: 'Inactive until Fri 2027-01-01 06:00 UTC: outside windows[0], mon-sun
      06:00 to 09:00.'
    observedGeneration: 2
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-31T11:04:46Z"
    message: ""
    observedGeneration: 2
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2026-12-31T11:04:46Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-31T11:04:45Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: false
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    name: worker
    namespace: team
  lastScheduledTime: "2026-12-31T11:04:45Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: worker
    namespace: team
  nextActivation: "2027-01-01T06:00:00Z"
  nextChange: "2027-01-01T06:00:00Z"
  nextCleanup: "2027-01-01T09:00:00Z"
  nextSize: "1"
  nextSizeTime: "2027-01-01T06:00:00Z"
  nodeRef:
    apiVersion: v1
    kind: Node
    name: worker
    uid: 0376ba8d-3653-4b0e-a934-f0d345e9974c
  observedGeneration: 2
  outcome:
    unwantedHosts:
      count: 1
      deadline: "2026-12-31T12:04:49Z"
      since: "2026-12-31T11:04:49Z"
  phase: ShuttingDown
  providerID: host://team/worker
  verdict:
    basis: 7b021446
    message: |-
      MachineReady: Waiting to delete Machine worker: the manager is draining the Node (started 2026-12-31T11:04:49Z, times out 2026-12-31T11:14:49Z): Drain not completed yet (started at 2026-12-31T11:04:49Z):
      * Pod default/worker: cannot evict pod as it would violate the pod's disruption budget. The disruption budget worker needs 1 healthy pods and has 1 currently
    reason: ShuttingDown
    severity: Progressing
