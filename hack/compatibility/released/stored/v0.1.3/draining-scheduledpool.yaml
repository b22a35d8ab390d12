apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-29T06:37:48Z"
  generation: 1
  name: draining
  namespace: default
  resourceVersion: "1259"
  uid: 642983ad-1c82-4fcc-b152-b760db4213ea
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
      end: "08:00"
      start: "01:00"
status:
  conditions:
  - lastTransitionTime: "2026-12-29T06:39:31Z"
    message: 'MachineDeployment draining: Machine draining-xh24q-6srng: Drain not
      completed yet (started at 2026-12-29T06:39:33Z): Pod default/draining-xh24q-6srng:
      cannot evict pod as it would violate the pod''s disruption budget. The disruption
      budget draining-xh24q-6srng needs 1 healthy pods and has 1 currently'
    observedGeneration: 1
    reason: ScalingDown
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:39:31Z"
    message: 'Inactive until Wed 2026-12-30 01:00 UTC: stopped by anna until Tue 2026-12-29
      12:39:31 UTC.'
    observedGeneration: 1
    reason: OverriddenOff
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-29T06:37:56Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 1
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2026-12-30T01:00:00Z"
  nextChange: "2026-12-30T01:00:00Z"
  nextCleanup: "2026-12-30T08:00:00Z"
  observedGeneration: 1
  outcome:
    unwantedHosts:
      count: 1
      deadline: "2026-12-29T07:39:32Z"
      since: "2026-12-29T06:39:32Z"
    wantedNodes: 1
  pools: 1
  readyNodes: 1
