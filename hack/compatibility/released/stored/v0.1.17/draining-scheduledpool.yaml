apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2027-01-09T17:44:58Z"
  generation: 4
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
        f:nodeTaints:
          .: {}
          k:{"effect":"NoSchedule","key":"gpu"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:value: {}
          k:{"effect":"NoSchedule","key":"team"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:value: {}
        f:outside:
          .: {}
          f:replicas: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:exceptions: {}
          f:timezone: {}
    manager: operations.test
    operation: Update
    time: "2027-01-09T17:45:13Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions: {}
        f:desiredReplicas: {}
        f:inSchedule: {}
        f:lastMatchedCluster: {}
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
    manager: manager
    operation: Update
    subresource: status
    time: "2027-01-09T17:45:20Z"
  name: office
  namespace: default
  resourceVersion: "801"
  uid: d90e20de-2e0e-4dca-9f05-f94bdf2fb9bf
spec:
  clusterName: shop
  gracefulShutdownTimeout: 0s
  inside:
    replicas: 1
  machineDeployment: office
  nodeDrainTimeout: 10h
  nodeTaints:
  - effect: NoSchedule
    key: team
    value: ci
  - effect: NoSchedule
    key: gpu
    value: "true"
  outside:
    replicas: 0
  schedule:
    enabled: true
    exceptions:
    - active: true
      from: "2000-01-01"
      to: "2000-01-01"
    timezone: UTC
status:
  conditions:
  - lastTransitionTime: "2027-01-09T17:45:16Z"
    message: |-
      MachineDeployment office: Scheduled replicas: 0 (ScheduledPool office). The manager is draining the surplus Nodes (office-t4jff-whw95). Machine office-t4jff-whw95: Drain not completed yet (started at 2027-01-09T17:45:16Z):
      * Pod default/database-office-t4jff-whw95: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database-office-t4jff-whw95 needs 1 healthy pods and has 1 currently
    observedGeneration: 4
    reason: ScalingDown
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T17:45:13Z"
    message: ""
    observedGeneration: 4
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2027-01-09T17:45:13Z"
    message: 'Inactive indefinitely (UTC): outside all exceptions, and the schedule
      has no weekly windows.'
    observedGeneration: 4
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-09T17:45:06Z"
    message: ""
    observedGeneration: 4
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: ""
    observedGeneration: 4
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 1
  inSchedule: false
  lastMatchedCluster: shop
  observedGeneration: 4
  outcome:
    unwantedHosts:
      count: 1
      deadline: "2027-01-10T04:35:16Z"
      since: "2027-01-09T17:45:16Z"
  poolStatuses:
  - bookedSize: "1"
    clusterName: shop
    kind: MachineDeployment
    message: |-
      Scheduled replicas: 0 (ScheduledPool office). The manager is draining the surplus Nodes (office-t4jff-whw95). Machine office-t4jff-whw95: Drain not completed yet (started at 2027-01-09T17:45:16Z):
      * Pod default/database-office-t4jff-whw95: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database-office-t4jff-whw95 needs 1 healthy pods and has 1 currently
    name: office
    outcome:
      unwantedHosts:
        count: 1
        deadline: "2027-01-10T04:35:16Z"
        since: "2027-01-09T17:45:16Z"
    ready: "True"
    readyNodes: 0
    reason: ScalingDown
    size: "0"
    verdict:
      message: |-
        the manager is draining the Node of Machine office-t4jff-whw95: Drain not completed yet (started at 2027-01-09T17:45:16Z):
        * Pod default/database-office-t4jff-whw95: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database-office-t4jff-whw95 needs 1 healthy pods and has 1 currently
      reason: DrainBlocked
      severity: Progressing
    wantedNodes: 0
  pools: 1
  readyNodes: 0
  verdict:
    basis: 3921d25f
    message: |-
      MachineDeployment office: the manager is draining the Node of Machine office-t4jff-whw95: Drain not completed yet (started at 2027-01-09T17:45:16Z):
      * Pod default/database-office-t4jff-whw95: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database-office-t4jff-whw95 needs 1 healthy pods and has 1 currently
    reason: DrainBlocked
    severity: Progressing
