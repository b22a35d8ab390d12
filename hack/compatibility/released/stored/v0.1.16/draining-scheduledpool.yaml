apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2027-01-08T15:48:15Z"
  generation: 2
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
        f:nodeTaints:
          .: {}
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
    manager: newnodes.test
    operation: Update
    time: "2027-01-08T15:48:37Z"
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
    time: "2027-01-08T15:48:43Z"
  name: office
  namespace: default
  resourceVersion: "806"
  uid: 503ee0cd-5aad-421f-ade1-43a320622f81
spec:
  clusterName: imported
  inside:
    replicas: 1
  machineDeployment: office
  nodeDrainTimeout: 1h
  nodeTaints:
  - effect: NoSchedule
    key: team
    value: ci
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
  - lastTransitionTime: "2027-01-08T15:48:40Z"
    message: |-
      MachineDeployment office: Scheduled replicas: 0 (ScheduledPool office). The manager is draining the surplus Nodes. Machine office-vbwtj-gm7v6: Drain not completed yet (started at 2027-01-08T15:48:40Z):
      * Pod spec-1/database-54458b98cf-g2jb5: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database needs 1 healthy pods and has 1 currently
    observedGeneration: 2
    reason: ScalingDown
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-08T15:48:16Z"
    message: ""
    observedGeneration: 2
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2027-01-08T15:48:37Z"
    message: 'Inactive indefinitely (UTC): outside all exceptions, and the schedule
      has no weekly windows.'
    observedGeneration: 2
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-08T15:48:16Z"
    message: ""
    observedGeneration: 2
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-08T15:48:16Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 1
  inSchedule: false
  lastMatchedCluster: imported
  observedGeneration: 2
  outcome:
    unwantedHosts:
      count: 1
      deadline: "2027-01-08T17:38:40Z"
      since: "2027-01-08T15:48:40Z"
  poolStatuses:
  - bookedSize: "1"
    clusterName: imported
    kind: MachineDeployment
    message: |-
      Scheduled replicas: 0 (ScheduledPool office). The manager is draining the surplus Nodes. Machine office-vbwtj-gm7v6: Drain not completed yet (started at 2027-01-08T15:48:40Z):
      * Pod spec-1/database-54458b98cf-g2jb5: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database needs 1 healthy pods and has 1 currently
    name: office
    outcome:
      unwantedHosts:
        count: 1
        deadline: "2027-01-08T17:38:40Z"
        since: "2027-01-08T15:48:40Z"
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
    basis: 3921d25f
    message: |-
      MachineDeployment office: Scheduled replicas: 0 (ScheduledPool office). The manager is draining the surplus Nodes. Machine office-vbwtj-gm7v6: Drain not completed yet (started at 2027-01-08T15:48:40Z):
      * Pod spec-1/database-54458b98cf-g2jb5: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database needs 1 healthy pods and has 1 currently
    reason: ScalingDown
    severity: Progressing
