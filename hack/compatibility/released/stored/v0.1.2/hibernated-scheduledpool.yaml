apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-28T12:35:28Z"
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
    manager: store.test
    operation: Update
    time: "2026-12-28T12:35:28Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions: {}
        f:desiredReplicas: {}
        f:inSchedule: {}
        f:nextActivation: {}
        f:nextChange: {}
        f:nextCleanup: {}
        f:observedGeneration: {}
        f:pools: {}
        f:readyNodes: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-28T12:36:04Z"
  name: hibernated
  namespace: default
  resourceVersion: "1025"
  uid: 615cb441-f50b-4e8d-91d6-9a5e1e3036e4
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
      end: "12:36"
      start: "08:00"
status:
  conditions:
  - lastTransitionTime: "2026-12-28T12:36:00Z"
    message: '0 of 0 Nodes are Ready. Inactive until Tue 2026-12-29 08:00 UTC: outside
      windows[0], mon-sun 08:00 to 12:36.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-28T12:36:00Z"
    message: 'Inactive until Tue 2026-12-29 08:00 UTC: outside windows[0], mon-sun
      08:00 to 12:36.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-28T12:35:28Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 0
  inSchedule: false
  nextActivation: "2026-12-29T08:00:00Z"
  nextChange: "2026-12-29T08:00:00Z"
  nextCleanup: "2026-12-29T12:36:00Z"
  observedGeneration: 1
  pools: 1
  readyNodes: 0
