apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-30T20:54:58Z"
  generation: 1
  managedFields:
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
        f:outcome:
          .: {}
          f:wantedNodes: {}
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
    time: "2026-12-30T20:54:58Z"
  name: awake
  namespace: default
  resourceVersion: "866"
  uid: e06183cf-e9ba-4b9c-8245-c8942cb981e1
spec:
  clusterName: shop
  machineDeployment: awake
  nodeDrainTimeout: 10m
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "23:30"
      start: "08:00"
  takeOver: true
status:
  conditions:
  - lastTransitionTime: "2026-12-30T20:54:58Z"
    message: '2 of 2 Nodes are Ready. Active until Wed 2026-12-30 23:30 UTC: in windows[0],
      mon-sun 08:00 to 23:30.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-30T20:54:58Z"
    message: 'Active until Wed 2026-12-30 23:30 UTC: in windows[0], mon-sun 08:00
      to 23:30.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-30T20:54:58Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 2
  inSchedule: true
  lastMatchedCluster: shop
  nextActivation: "2026-12-31T08:00:00Z"
  nextChange: "2026-12-30T23:30:00Z"
  nextCleanup: "2026-12-30T23:30:00Z"
  observedGeneration: 1
  outcome:
    wantedNodes: 1
  poolStatuses:
  - bookedSize: 2-4
    clusterName: shop
    kind: MachineDeployment
    name: awake
    nextChange: "2026-12-30T23:30:00Z"
    nextSize: "0"
    nextSizeTime: "2026-12-30T23:30:00Z"
    outcome:
      wantedNodes: 1
    ready: "True"
    readyNodes: 2
    reason: AtDesiredSize
    size: 1-4
    verdict:
      reason: AtDesiredSize
      severity: OK
    wantedNodes: 1
  pools: 1
  readyNodes: 2
  verdict:
    basis: "97996900"
    message: '2 of 2 Nodes are Ready. Active until Wed 2026-12-30 23:30 UTC: in windows[0],
      mon-sun 08:00 to 23:30.'
    reason: AtDesiredSize
    severity: OK
