apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2026-12-30T20:54:58Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 1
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
    time: "2026-12-30T20:54:58Z"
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
          k:{"effect":"NoSchedule","key":"team"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:value: {}
        f:nodeVolumeDetachTimeout: {}
        f:priority: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:ref:
            .: {}
            f:name: {}
          f:timezone: {}
        f:version: {}
    manager: operations.test
    operation: Update
    time: "2026-12-30T20:54:58Z"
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
          f:reason: {}
          f:severity: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-30T20:55:01Z"
  name: desk
  namespace: default
  resourceVersion: "912"
  uid: 9b9acb3b-e077-4a3a-a564-8912c90a86ac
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
    key: team
    value: a
  nodeVolumeDetachTimeout: 30m
  priority: 50
  schedule:
    enabled: true
    ref:
      name: always
    timezone: UTC
  version: v1.36.3
status:
  appliedNodeTaints:
  - effect: NoSchedule
    key: team
    value: a
  bootstrapRef:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    name: desk
    namespace: default
  clusterRef:
    name: shop
    scheduledMachineUID: 9b9acb3b-e077-4a3a-a564-8912c90a86ac
  conditions:
  - lastTransitionTime: "2026-12-30T20:54:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T20:55:01Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: MachineReady
  - lastTransitionTime: "2026-12-30T20:54:59Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2026-12-30T20:55:01Z"
    message: ""
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-30T20:54:58Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2026-12-30T20:54:59Z"
    message: 'Active indefinitely (UTC): in windows[0], mon-sun 00:00 to 00:00 of
      the next day (SharedSchedule always).'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-30T20:54:59Z"
    message: ""
    observedGeneration: 1
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2026-12-30T20:54:59Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-30T20:54:58Z"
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
  lastScheduledTime: "2026-12-30T20:54:58Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: desk
    namespace: default
  nodeRef:
    apiVersion: v1
    kind: Node
    name: desk
    uid: 156d5f9f-757e-4caa-9e0f-409bb10133cc
  observedGeneration: 1
  outcome:
    wantedNodes: 1
  phase: Active
  providerID: host://default/desk
  verdict:
    basis: 0f14f372
    reason: Ready
    severity: OK
