apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2026-12-29T06:37:54Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 1
  name: desk
  namespace: default
  resourceVersion: "1270"
  uid: 7f746c73-8c48-4d50-8d65-a329badd047b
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
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "08:00"
      start: "01:00"
  shutdownNotice:
  - 2h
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
    scheduledMachineUID: 7f746c73-8c48-4d50-8d65-a329badd047b
  conditions:
  - lastTransitionTime: "2026-12-29T06:38:15Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:38:25Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: MachineReady
  - lastTransitionTime: "2026-12-29T06:38:15Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2026-12-29T06:38:26Z"
    message: ""
    observedGeneration: 1
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2026-12-29T06:39:40Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2026-12-29T06:38:15Z"
    message: 'Active until Tue 2026-12-29 08:00 UTC: in windows[0], mon-sun 01:00
      to 08:00.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-29T06:38:15Z"
    message: ""
    observedGeneration: 1
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2026-12-29T06:38:17Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-29T06:37:55Z"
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
  lastScheduledTime: "2026-12-29T06:38:08Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: desk
    namespace: default
  nextActivation: "2026-12-30T01:00:00Z"
  nextChange: "2026-12-29T08:00:00Z"
  nextCleanup: "2026-12-29T08:00:00Z"
  nodeRef:
    apiVersion: v1
    kind: Node
    name: desk
    uid: 6dd4f1aa-df97-4615-9efd-a27436e07fc8
  observedGeneration: 1
  outcome:
    wantedNodes: 1
  phase: Active
  providerID: host://default/desk
