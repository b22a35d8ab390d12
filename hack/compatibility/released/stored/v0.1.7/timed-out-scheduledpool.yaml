apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2027-01-01T06:36:45Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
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
    time: "2027-01-01T06:36:45Z"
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
        f:nextSize: {}
        f:nextSizeTime: {}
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
    time: "2027-01-01T06:38:25Z"
  name: builders
  namespace: default
  resourceVersion: "1001"
  uid: 527a4cfc-449c-45c0-821b-19090e883921
spec:
  clusterName: shop
  inside:
    replicas: 1
  machineDeployment: builders
  nodeDrainTimeout: 15s
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "06:38"
      start: "04:00"
status:
  conditions:
  - lastTransitionTime: "2027-01-01T06:38:00Z"
    message: '0 of 0 Nodes are Ready. Inactive until Sat 2027-01-02 04:00 UTC: outside
      windows[0], mon-sun 04:00 to 06:38.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T06:38:00Z"
    message: 'Inactive until Sat 2027-01-02 04:00 UTC: outside windows[0], mon-sun
      04:00 to 06:38.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-01T06:36:45Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 0
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2027-01-02T04:00:00Z"
  nextChange: "2027-01-02T04:00:00Z"
  nextCleanup: "2027-01-02T06:38:00Z"
  nextSize: "1"
  nextSizeTime: "2027-01-02T04:00:00Z"
  observedGeneration: 1
  poolStatuses:
  - bookedSize: "1"
    clusterName: shop
    kind: MachineDeployment
    lastFailedWindow:
      message: |-
        nodeDrainTimeout expired, so Machine builders-8585s-vr5z4 is deleted with its remaining Pods. Drain not completed yet (started at 2027-01-01T06:38:02Z):
        * Pod default/builders-8585s-vr5z4: cannot evict pod as it would violate the pod's disruption budget. The disruption budget builders-8585s-vr5z4 needs 1 healthy pods and has 1 currently
      reason: DrainTimedOut
      time: "2027-01-01T06:38:17Z"
    name: builders
    nextChange: "2027-01-02T04:00:00Z"
    nextSize: "1"
    nextSizeTime: "2027-01-02T04:00:00Z"
    ready: "True"
    readyNodes: 0
    reason: AtDesiredSize
    size: "0"
    verdict:
      message: |-
        The last window failed at 2027-01-01T06:38:17Z: nodeDrainTimeout expired, so Machine builders-8585s-vr5z4 is deleted with its remaining Pods. Drain not completed yet (started at 2027-01-01T06:38:02Z):
        * Pod default/builders-8585s-vr5z4: cannot evict pod as it would violate the pod's disruption budget. The disruption budget builders-8585s-vr5z4 needs 1 healthy pods and has 1 currently
      reason: LastWindowFailed
      severity: Warning
    wantedNodes: 0
  pools: 1
  readyNodes: 0
  verdict:
    basis: 84fec1e7
    message: |-
      MachineDeployment builders: The last window failed at 2027-01-01T06:38:17Z: nodeDrainTimeout expired, so Machine builders-8585s-vr5z4 is deleted with its remaining Pods. Drain not completed yet (started at 2027-01-01T06:38:02Z):
      * Pod default/builders-8585s-vr5z4: cannot evict pod as it would violate the pod's disruption budget. The disruption budget builders-8585s-vr5z4 needs 1 healthy pods and has 1 currently
    reason: LastWindowFailed
    severity: Warning
