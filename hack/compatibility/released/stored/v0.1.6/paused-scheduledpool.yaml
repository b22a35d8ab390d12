apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  annotations:
    cluster.x-k8s.io/paused: '{"origin":"kubectl 5spot pause","by":"harness-admin","reason":"storage
      incident","since":"2026-12-31T10:35:46Z"}'
  creationTimestamp: "2026-12-31T10:35:37Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
        f:gracefulShutdownTimeout: {}
        f:inside:
          .: {}
          f:replicas: {}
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
    time: "2026-12-31T10:35:37Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:cluster.x-k8s.io/paused: {}
    manager: 5spot-pause
    operation: Update
    time: "2026-12-31T10:35:46Z"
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
    time: "2026-12-31T10:35:46Z"
  name: office
  namespace: default
  resourceVersion: "841"
  uid: 9daf8e3c-5aa5-4b08-a2a3-8a328b30dc99
spec:
  clusterName: shop
  gracefulShutdownTimeout: 30m
  inside:
    replicas: 2
  machineDeployment: office
  nodeDrainTimeout: 10m
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "13:00"
      start: "06:00"
status:
  conditions:
  - lastTransitionTime: "2026-12-31T10:35:45Z"
    message: '2 of 2 Nodes are Ready. Active until Thu 2026-12-31 13:00 UTC: in windows[0],
      mon-sun 06:00 to 13:00.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T10:35:38Z"
    message: 'Active until Thu 2026-12-31 13:00 UTC: in windows[0], mon-sun 06:00
      to 13:00.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-31T10:35:46Z"
    message: ScheduledPool has the cluster.x-k8s.io/paused annotation
    observedGeneration: 1
    reason: Paused
    status: "True"
    type: Paused
  desiredReplicas: 2
  inSchedule: true
  lastMatchedCluster: shop
  nextActivation: "2027-01-01T06:00:00Z"
  nextChange: "2026-12-31T13:00:00Z"
  nextCleanup: "2026-12-31T13:00:00Z"
  observedGeneration: 1
  outcome:
    wantedNodes: 2
  poolStatuses:
  - clusterName: shop
    kind: MachineDeployment
    name: office
    nextChange: "2026-12-31T13:00:00Z"
    outcome:
      wantedNodes: 2
    ready: "True"
    readyNodes: 2
    reason: AtDesiredSize
    size: "2"
    verdict:
      message: 'The pool keeps its size: ScheduledPool office has the annotation cluster.x-k8s.io/paused'
      reason: SchedulePaused
      severity: Warning
    wantedNodes: 2
  pools: 1
  readyNodes: 2
  verdict:
    basis: e10205d8
    message: 'MachineDeployment office: The pool keeps its size: ScheduledPool office
      has the annotation cluster.x-k8s.io/paused'
    reason: SchedulePaused
    severity: Warning
