apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2027-01-01T06:36:45Z"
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
          k:{"effect":"NoSchedule","key":"node.cilium.io/agent-not-ready"}:
            .: {}
            f:effect: {}
            f:key: {}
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
    time: "2027-01-01T06:36:45Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
    manager: manager
    operation: Update
    time: "2027-01-01T06:36:46Z"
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
          k:{"type":"Stalled"}:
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
    time: "2027-01-01T06:36:58Z"
  name: desk
  namespace: default
  resourceVersion: "854"
  uid: 7fb760d9-8184-412f-a6d3-972490915bd1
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
  - effect: NoSchedule
    key: node.cilium.io/agent-not-ready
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
  - effect: NoSchedule
    key: node.cilium.io/agent-not-ready
  bootstrapRef:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    name: desk
    namespace: default
  clusterRef:
    name: shop
    scheduledMachineUID: 7fb760d9-8184-412f-a6d3-972490915bd1
  conditions:
  - lastTransitionTime: "2027-01-01T06:36:58Z"
    message: 'NodeTainted: Another user or controller keeps removing the taint node.cilium.io/agent-not-ready:NoSchedule,
      so 5-Spot restores it with a growing delay. A key that ends in not-ready belongs
      in the bootstrap configuration or in a NodeGate, because a taint in nodeTaints
      returns after an agent removes it'
    observedGeneration: 1
    reason: TaintOwnershipConflict
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T06:36:50Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: MachineReady
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2027-01-01T06:36:58Z"
    message: Another user or controller keeps removing the taint node.cilium.io/agent-not-ready:NoSchedule,
      so 5-Spot restores it with a growing delay. A key that ends in not-ready belongs
      in the bootstrap configuration or in a NodeGate, because a taint in nodeTaints
      returns after an agent removes it
    observedGeneration: 1
    reason: TaintOwnershipConflict
    status: "False"
    type: NodeTainted
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: 'Active indefinitely (UTC): in windows[0], mon-sun 00:00 to 00:00 of
      the next day.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 1
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2027-01-01T06:36:58Z"
    message: 'NodeTainted: Another user or controller keeps removing the taint node.cilium.io/agent-not-ready:NoSchedule,
      so 5-Spot restores it with a growing delay. A key that ends in not-ready belongs
      in the bootstrap configuration or in a NodeGate, because a taint in nodeTaints
      returns after an agent removes it'
    observedGeneration: 1
    reason: TaintOwnershipConflict
    status: "False"
    type: Stalled
  - lastTransitionTime: "2027-01-01T06:36:58Z"
    message: Another user or controller keeps removing the taint node.cilium.io/agent-not-ready:NoSchedule,
      so 5-Spot restores it with a growing delay. A key that ends in not-ready belongs
      in the bootstrap configuration or in a NodeGate, because a taint in nodeTaints
      returns after an agent removes it
    observedGeneration: 1
    reason: TaintOwnershipConflict
    status: "True"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-01T06:36:45Z"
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
  lastScheduledTime: "2027-01-01T06:36:46Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: desk
    namespace: default
  nodeRef:
    apiVersion: v1
    kind: Node
    name: desk
    uid: 7c11cf58-009c-42a4-83e4-632d5b8dd69e
  observedGeneration: 1
  outcome:
    wantedNodes: 1
  phase: Active
  providerID: host://default/desk
  verdict:
    basis: 60f6ff8c
    message: 'NodeTainted: Another user or controller keeps removing the taint node.cilium.io/agent-not-ready:NoSchedule,
      so 5-Spot restores it with a growing delay. A key that ends in not-ready belongs
      in the bootstrap configuration or in a NodeGate, because a taint in nodeTaints
      returns after an agent removes it'
    reason: TaintOwnershipConflict
    severity: Problem
