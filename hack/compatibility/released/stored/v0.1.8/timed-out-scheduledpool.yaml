apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2027-01-01T20:02:58Z"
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
    manager: scheduledpool.test
    operation: Update
    time: "2027-01-01T20:02:58Z"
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
        f:outcome:
          .: {}
          f:unwantedHosts:
            .: {}
            f:count: {}
            f:deadline: {}
            f:since: {}
        f:poolStatuses: {}
        f:pools: {}
        f:readyNodes: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: 5spot-in-process-1
    operation: Update
    subresource: status
    time: "2027-01-01T20:03:18Z"
  name: db
  namespace: default
  resourceVersion: "1291"
  uid: 9c2e8740-a518-4b26-a2c7-5f142d3bdee7
spec:
  clusterName: shop
  inside:
    replicas: 1
  machineDeployment: db
  nodeDrainTimeout: 2s
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "21:02"
      start: "19:02"
status:
  conditions:
  - lastTransitionTime: "2027-01-01T20:03:13Z"
    message: 'MachineDeployment db: Machine db-5vr25-ldsdh: Drain not completed yet
      (started at 2027-01-01T20:03:15Z): Pod default/db-5vr25-ldsdh: cannot evict
      pod as it would violate the pod''s disruption budget. The disruption budget
      db-5vr25-ldsdh needs 1 healthy pods and has 1 currently'
    observedGeneration: 1
    reason: ScalingDown
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T20:03:13Z"
    message: 'Inactive until Sat 2027-01-02 19:02 UTC: outside the window, mon-sun
      19:02 to 21:02.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-01T20:02:59Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 0
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2027-01-02T19:02:00Z"
  nextChange: "2027-01-02T19:02:00Z"
  nextCleanup: "2027-01-02T21:02:00Z"
  nextSize: "1"
  nextSizeTime: "2027-01-02T19:02:00Z"
  observedGeneration: 1
  outcome:
    unwantedHosts:
      count: 1
      deadline: "2027-01-01T21:52:02Z"
      since: "2027-01-01T21:02:00Z"
  poolStatuses:
  - bookedSize: "1"
    clusterName: shop
    kind: MachineDeployment
    message: 'Machine db-5vr25-ldsdh: Drain not completed yet (started at 2027-01-01T20:03:15Z):
      Pod default/db-5vr25-ldsdh: cannot evict pod as it would violate the pod''s
      disruption budget. The disruption budget db-5vr25-ldsdh needs 1 healthy pods
      and has 1 currently'
    name: db
    nextChange: "2027-01-02T19:02:00Z"
    nextSize: "1"
    nextSizeTime: "2027-01-02T19:02:00Z"
    outcome:
      unwantedHosts:
        count: 1
        deadline: "2027-01-01T21:52:02Z"
        since: "2027-01-01T21:02:00Z"
    ready: "True"
    readyNodes: 0
    reason: ScalingDown
    size: "0"
    verdict:
      reason: ScalingDown
      severity: Progressing
    wantedNodes: 0
  pools: 1
  readyNodes: 0
  verdict:
    basis: d57b8016
    message: 'MachineDeployment db: Machine db-5vr25-ldsdh: Drain not completed yet
      (started at 2027-01-01T20:03:15Z): Pod default/db-5vr25-ldsdh: cannot evict
      pod as it would violate the pod''s disruption budget. The disruption budget
      db-5vr25-ldsdh needs 1 healthy pods and has 1 currently'
    reason: ScalingDown
    severity: Progressing
