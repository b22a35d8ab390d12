apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  annotations:
    cluster.x-k8s.io/paused: '{"origin":"kubectl 5spot pause","by":"kubectl 5spot
      uninstall","reason":"run that command again if it was interrupted","since":"2026-12-31T10:36:25Z"}'
  creationTimestamp: "2026-12-31T10:36:14Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 1
  managedFields:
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
    time: "2026-12-31T10:36:14Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
    manager: manager
    operation: Update
    time: "2026-12-31T10:36:16Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:cluster.x-k8s.io/paused: {}
    manager: 5spot-uninstall
    operation: Update
    time: "2026-12-31T10:36:25Z"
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
        f:nodeRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:uid: {}
        f:observedGeneration: {}
        f:outcome:
          .: {}
          f:wantedNodes: {}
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
    time: "2026-12-31T10:36:25Z"
  name: desk
  namespace: default
  resourceVersion: "832"
  uid: 30d47314-42c8-45c0-86d4-91b4a4213218
spec:
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    spec: {}
  clusterName: shop
  gracefulShutdownTimeout: 0s
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec: {}
  killSwitch: false
  nodeDrainTimeout: 30s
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
      end: "00:00"
      start: "00:00"
  version: v1.36.3
status:
  appliedNodeTaints:
  - effect: NoSchedule
    key: lent
    value: "true"
  bootstrapRef:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    name: desk
    namespace: default
  clusterRef:
    name: shop
    scheduledMachineUID: 30d47314-42c8-45c0-86d4-91b4a4213218
  conditions:
  - lastTransitionTime: "2026-12-31T10:36:16Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T10:36:19Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: MachineReady
  - lastTransitionTime: "2026-12-31T10:36:16Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2026-12-31T10:36:19Z"
    message: ""
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-31T10:36:16Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2026-12-31T10:36:16Z"
    message: 'Active indefinitely (UTC): in windows[0], mon-sun 00:00 to 00:00 of
      the next day.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-31T10:36:16Z"
    message: ""
    observedGeneration: 1
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2026-12-31T10:36:16Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-31T10:36:25Z"
    message: ScheduledMachine has the cluster.x-k8s.io/paused annotation
    observedGeneration: 1
    reason: Paused
    status: "True"
    type: Paused
  inSchedule: true
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    name: desk
    namespace: default
  lastScheduledTime: "2026-12-31T10:36:16Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: desk
    namespace: default
  nodeRef:
    apiVersion: v1
    kind: Node
    name: desk
    uid: 2511497b-f17c-4e8a-aa48-b29bb61a2dc6
  observedGeneration: 1
  outcome:
    wantedNodes: 1
  phase: Active
  providerID: host://default/desk
  verdict:
    basis: 1acacc26
    message: ScheduledMachine has the cluster.x-k8s.io/paused annotation
    reason: Paused
    severity: Warning
