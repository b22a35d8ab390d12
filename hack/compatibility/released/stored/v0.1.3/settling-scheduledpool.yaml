apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-29T06:37:47Z"
  generation: 2
  name: settling
  namespace: default
  resourceVersion: "1241"
  uid: 7be7b99c-2ebf-4a79-b357-fabd8d02e0b1
spec:
  clusterName: shop
  inside:
    replicas: 1
  machineDeployment: settling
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
  - lastTransitionTime: "2026-12-29T06:39:33Z"
    message: 'MachineDeployment settling: The size changes from 2 to 1 at 2026-12-29T06:40:33Z,
      because ScheduledPool settling changed. To prevent this, revert the change before
      then'
    observedGeneration: 2
    reason: Settling
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-29T06:37:58Z"
    message: 'Active until Tue 2026-12-29 08:00 UTC: in windows[0], mon-sun 01:00
      to 08:00.'
    observedGeneration: 2
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-29T06:37:56Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 2
  inSchedule: true
  lastMatchedCluster: shop
  nextActivation: "2026-12-30T01:00:00Z"
  nextChange: "2026-12-29T08:00:00Z"
  nextCleanup: "2026-12-29T08:00:00Z"
  observedGeneration: 2
  outcome:
    wantedNodes: 1
  pools: 1
  readyNodes: 2
