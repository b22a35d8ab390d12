apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-30T20:54:51Z"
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
        f:takeOver: {}
    manager: operations.test
    operation: Update
    time: "2026-12-30T20:54:51Z"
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
    time: "2026-12-30T20:54:58Z"
  name: asleep
  namespace: default
  resourceVersion: "865"
  uid: 09392fdc-d3b8-4841-9ef2-259deca92dbd
spec:
  clusterName: shop
  machineDeployment: asleep
  nodeDrainTimeout: 10m
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "18:00"
      start: "08:00"
  takeOver: true
status:
  conditions:
  - lastTransitionTime: "2026-12-30T20:54:54Z"
    message: '0 of 0 Nodes are Ready. Inactive until Thu 2026-12-31 08:00 UTC: outside
      windows[0], mon-sun 08:00 to 18:00.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T20:54:51Z"
    message: 'Inactive until Thu 2026-12-31 08:00 UTC: outside windows[0], mon-sun
      08:00 to 18:00.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-30T20:54:51Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 0
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2026-12-31T08:00:00Z"
  nextChange: "2026-12-31T08:00:00Z"
  nextCleanup: "2026-12-31T18:00:00Z"
  observedGeneration: 1
  poolStatuses:
  - bookedSize: 3-5
    clusterName: shop
    kind: MachineDeployment
    name: asleep
    nextChange: "2026-12-31T08:00:00Z"
    nextSize: 2-5
    nextSizeTime: "2026-12-31T08:00:00Z"
    ready: "True"
    readyNodes: 0
    reason: AtDesiredSize
    size: "0"
    verdict:
      reason: AtDesiredSize
      severity: OK
    wantedNodes: 0
  pools: 1
  readyNodes: 0
  verdict:
    basis: 84fec1e7
    message: '0 of 0 Nodes are Ready. Inactive until Thu 2026-12-31 08:00 UTC: outside
      windows[0], mon-sun 08:00 to 18:00.'
    reason: AtDesiredSize
    severity: OK
