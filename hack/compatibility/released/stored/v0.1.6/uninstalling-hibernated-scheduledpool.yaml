apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  annotations:
    cluster.x-k8s.io/paused: '{"origin":"kubectl 5spot pause","by":"kubectl 5spot
      uninstall","reason":"run that command again if it was interrupted","since":"2026-12-31T10:36:25Z"}'
  creationTimestamp: "2026-12-31T10:36:13Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
        f:machineDeployment: {}
        f:nodeDrainTimeout: {}
        f:outside:
          .: {}
          f:replicas: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:timezone: {}
          f:windows: {}
    manager: operations.test
    operation: Update
    time: "2026-12-31T10:36:13Z"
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
        f:conditions: {}
        f:desiredReplicas: {}
        f:inSchedule: {}
        f:lastMatchedCluster: {}
        f:nextActivation: {}
        f:nextChange: {}
        f:nextCleanup: {}
        f:observedGeneration: {}
        f:poolStatuses: {}
        f:pools: {}
        f:readyNodes: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-31T10:36:26Z"
  name: hibernated
  namespace: default
  resourceVersion: "843"
  uid: 1a73d71b-0d23-46c0-bde9-7abef4eec374
spec:
  clusterName: shop
  machineDeployment: hibernated
  nodeDrainTimeout: 10m
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "02:36"
      start: "18:36"
status:
  conditions:
  - lastTransitionTime: "2026-12-31T10:36:18Z"
    message: '0 of 0 Nodes are Ready. Inactive until Thu 2026-12-31 18:36 UTC: outside
      windows[0], mon-sun 18:36 to 02:36 of the next day.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T10:36:15Z"
    message: 'Inactive until Thu 2026-12-31 18:36 UTC: outside windows[0], mon-sun
      18:36 to 02:36 of the next day.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-31T10:36:25Z"
    message: ScheduledPool has the cluster.x-k8s.io/paused annotation
    observedGeneration: 1
    reason: Paused
    status: "True"
    type: Paused
  desiredReplicas: 0
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2026-12-31T18:36:00Z"
  nextChange: "2026-12-31T18:36:00Z"
  nextCleanup: "2027-01-01T02:36:00Z"
  observedGeneration: 1
  poolStatuses:
  - clusterName: shop
    kind: MachineDeployment
    name: hibernated
    nextChange: "2026-12-31T18:36:00Z"
    ready: "True"
    readyNodes: 0
    reason: AtDesiredSize
    size: 1-5
    verdict:
      message: ScheduledPool hibernated has the annotation cluster.x-k8s.io/paused,
        which delays a start or a stop
      reason: SchedulePaused
      severity: Problem
    wantedNodes: 0
  pools: 1
  readyNodes: 0
  verdict:
    basis: 82d1c24b
    message: 'MachineDeployment hibernated: ScheduledPool hibernated has the annotation
      cluster.x-k8s.io/paused, which delays a start or a stop'
    reason: SchedulePaused
    severity: Problem
