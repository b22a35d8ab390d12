apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-30T03:51:36Z"
  generation: 1
  name: draining
  namespace: default
  resourceVersion: "1322"
  uid: 8f9db7f6-3b84-4e3a-9497-a6f2a6a33523
spec:
  clusterName: shop
  inside:
    replicas: 2
  machineDeployment: draining
  nodeDrainTimeout: 10m
  outside:
    replicas: 1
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
  - lastTransitionTime: "2026-12-30T03:52:21Z"
    message: 'MachineDeployment draining: Machine draining-hlsnn-56l6s: Drain not
      completed yet (started at 2026-12-30T03:52:23Z): Pod default/draining-hlsnn-56l6s:
      cannot evict pod as it would violate the pod''s disruption budget. The disruption
      budget draining-hlsnn-56l6s needs 1 healthy pods and has 1 currently'
    observedGeneration: 1
    reason: ScalingDown
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T03:52:19Z"
    message: 'Inactive until Thu 2026-12-31 01:00 UTC: stopped by anna until Wed 2026-12-30
      07:00 UTC.'
    observedGeneration: 1
    reason: OverriddenOff
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-30T03:51:43Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 1
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2026-12-31T01:00:00Z"
  nextChange: "2026-12-31T01:00:00Z"
  nextCleanup: "2026-12-31T05:00:00Z"
  observedGeneration: 1
  outcome:
    unwantedHosts:
      count: 1
      deadline: "2026-12-30T04:52:22Z"
      since: "2026-12-30T03:52:22Z"
    wantedNodes: 1
  poolStatuses:
  - clusterName: shop
    kind: MachineDeployment
    message: 'MachineDeployment draining: Machine draining-hlsnn-56l6s: Drain not
      completed yet (started at 2026-12-30T03:52:23Z): Pod default/draining-hlsnn-56l6s:
      cannot evict pod as it would violate the pod''s disruption budget. The disruption
      budget draining-hlsnn-56l6s needs 1 healthy pods and has 1 currently'
    name: draining
    nextChange: "2026-12-30T08:00:00Z"
    outcome:
      unwantedHosts:
        count: 1
        deadline: "2026-12-30T04:52:22Z"
        since: "2026-12-30T03:52:22Z"
      wantedNodes: 1
    ready: "True"
    readyNodes: 1
    reason: ScalingDown
    wantedNodes: 1
  pools: 1
  readyNodes: 1
