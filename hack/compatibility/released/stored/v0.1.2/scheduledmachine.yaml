apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2026-12-28T12:35:17Z"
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
        f:failureDomain: {}
        f:gracefulShutdownTimeout: {}
        f:infrastructureSpec:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:spec: {}
        f:killIfCommands: {}
        f:killSwitch: {}
        f:minReadySeconds: {}
        f:nodeDrainTimeout: {}
        f:nodeTaints:
          .: {}
          k:{"effect":"NoSchedule","key":"workload"}:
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
          f:whenDisabled: {}
          f:windows: {}
        f:startEarly: {}
        f:version: {}
        f:versionSkewPolicy: {}
    manager: store.test
    operation: Update
    time: "2026-12-28T12:35:17Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
    manager: manager
    operation: Update
    time: "2026-12-28T12:35:19Z"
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
          k:{"type":"ReclaimArmed"}:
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
        f:lastStarts: {}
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
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-28T12:35:24Z"
  name: desk
  namespace: default
  resourceVersion: "741"
  uid: 9160b3cc-bd44-4998-b764-510b528922ee
spec:
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    spec: {}
  clusterName: shop
  failureDomain: rack-1
  gracefulShutdownTimeout: 0s
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec: {}
  killIfCommands:
  - blender
  killSwitch: false
  minReadySeconds: 1
  nodeDrainTimeout: 30s
  nodeTaints:
  - effect: NoSchedule
    key: workload
    value: batch
  nodeVolumeDetachTimeout: 30m
  priority: 50
  schedule:
    enabled: true
    timezone: UTC
    whenDisabled: Stop
    windows:
    - days:
      - mon-sun
      end: "00:00"
      start: "00:00"
  startEarly: auto
  version: v1.36.3
  versionSkewPolicy: Wait
status:
  appliedNodeTaints:
  - effect: NoSchedule
    key: workload
    value: batch
  bootstrapRef:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    name: desk
    namespace: default
  clusterRef:
    name: shop
    scheduledMachineUID: 9160b3cc-bd44-4998-b764-510b528922ee
  conditions:
  - lastTransitionTime: "2026-12-28T12:35:20Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-28T12:35:23Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: MachineReady
  - lastTransitionTime: "2026-12-28T12:35:20Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2026-12-28T12:35:23Z"
    message: ""
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-28T12:35:20Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2026-12-28T12:35:23Z"
    message: 'Workload cluster shop has no namespace 5spot-system, so spec.killIfCommands
      has no effect: install 5-Spot''s reclaim agent there'
    observedGeneration: 1
    reason: ReclaimAgentNotReady
    status: "False"
    type: ReclaimArmed
  - lastTransitionTime: "2026-12-28T12:35:20Z"
    message: 'Active indefinitely (UTC): in windows[0], mon-sun 00:00 to 00:00 of
      the next day.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-28T12:35:20Z"
    message: ""
    observedGeneration: 1
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2026-12-28T12:35:20Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-28T12:35:19Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: true
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    name: desk
    namespace: default
  lastScheduledTime: "2026-12-28T12:35:20Z"
  lastStarts:
  - created: "2026-12-28T12:35:20Z"
    ready: "2026-12-28T12:35:23Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: desk
    namespace: default
  nodeRef:
    apiVersion: v1
    kind: Node
    name: desk
    uid: fbefb699-14f7-47da-83ea-3458bdc3c379
  observedGeneration: 1
  outcome:
    wantedNodes: 1
  phase: Active
  providerID: host://default/desk
