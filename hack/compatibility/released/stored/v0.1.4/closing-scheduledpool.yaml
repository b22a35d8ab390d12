apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-30T03:51:36Z"
  generation: 1
  name: closing
  namespace: default
  resourceVersion: "1214"
  uid: 0c777d08-195f-44cd-950f-a5534d05ef5f
spec:
  clusterName: shop
  inside:
    replicas: 1
  machineDeployment: closing
  nodeDrainTimeout: 10m
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "05:00"
      start: "01:00"
status:
  conditions:
  - lastTransitionTime: "2026-12-30T03:52:18Z"
    message: 'MachineDeployment closing: Scheduled replicas: 1 (ScheduledPool closing).
      The grace period ends at 2026-12-30T04:52:18Z'
    observedGeneration: 1
    reason: ScalingDown
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:51:45Z"
    message: 'Active until Wed 2026-12-30 05:00 UTC: in windows[0], mon-sun 01:00
      to 05:00.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-30T03:51:43Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 2
  inSchedule: true
  lastMatchedCluster: shop
  nextActivation: "2026-12-31T01:00:00Z"
  nextChange: "2026-12-30T05:00:00Z"
  nextCleanup: "2026-12-30T05:00:00Z"
  observedGeneration: 1
  outcome:
    wantedNodes: 1
  poolStatuses:
  - clusterName: shop
    kind: MachineDeployment
    message: 'MachineDeployment closing: Scheduled replicas: 1 (ScheduledPool closing).
      The grace period ends at 2026-12-30T04:52:18Z'
    name: closing
    nextChange: "2026-12-30T05:00:00Z"
    outcome:
      wantedNodes: 1
    ready: "True"
    readyNodes: 2
    reason: ScalingDown
    wantedNodes: 1
  pools: 1
  readyNodes: 2
