apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2027-01-10T07:48:21Z"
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
    time: "2027-01-10T07:48:21Z"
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
          f:wantedNodes: {}
        f:override:
          .: {}
          f:by: {}
          f:state: {}
          f:until: {}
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
    time: "2027-01-10T07:48:56Z"
  name: office
  namespace: default
  resourceVersion: "1107"
  uid: df555040-1942-4a3f-9c44-49adc92d3b53
spec:
  clusterName: shop
  inside:
    replicas: 2
  machineDeployment: office
  nodeDrainTimeout: 0s
  outside:
    replicas: 1
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "00:00"
      start: "00:00"
status:
  conditions:
  - lastTransitionTime: "2027-01-10T07:48:52Z"
    message: |-
      MachineDeployment office: An eviction was refused. The drain has no time limit. Move the Pods or relax their disruption budget. To give them up in this one drain, run `kubectl 5spot stop scheduledpool/office -n default --drain-timeout 1m`. Scheduled replicas: 1 (ScheduledPool office). The manager is draining the surplus Nodes (office-6jdks-z6hq2). Machine office-6jdks-z6hq2: Drain not completed yet (started at 2027-01-10T07:48:53Z):
      * Pod default/office-6jdks-z6hq2: cannot evict pod as it would violate the pod's disruption budget. The disruption budget office-6jdks-z6hq2 needs 1 healthy pods and has 1 currently
    observedGeneration: 1
    reason: ScalingDown
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T07:48:51Z"
    message: 'Inactive until Sun 2027-01-10 19:48:51 UTC: stopped by anna.'
    observedGeneration: 1
    reason: OverriddenOff
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-10T07:48:22Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 2
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2027-01-10T19:48:51Z"
  nextChange: "2027-01-10T19:48:51Z"
  nextSize: "2"
  nextSizeTime: "2027-01-10T19:48:51Z"
  observedGeneration: 1
  outcome:
    unwantedHosts:
      count: 1
      deadline: "2027-01-10T08:08:53Z"
      since: "2027-01-10T07:48:53Z"
    wantedNodes: 1
  override:
    by: anna
    state: Stopped
    until: "2027-01-10T19:48:51Z"
  poolStatuses:
  - bookedSize: "2"
    clusterName: shop
    kind: MachineDeployment
    message: |-
      An eviction was refused. The drain has no time limit. Move the Pods or relax their disruption budget. To give them up in this one drain, run `kubectl 5spot stop scheduledpool/office -n default --drain-timeout 1m`. Scheduled replicas: 1 (ScheduledPool office). The manager is draining the surplus Nodes (office-6jdks-z6hq2). Machine office-6jdks-z6hq2: Drain not completed yet (started at 2027-01-10T07:48:53Z):
      * Pod default/office-6jdks-z6hq2: cannot evict pod as it would violate the pod's disruption budget. The disruption budget office-6jdks-z6hq2 needs 1 healthy pods and has 1 currently
    name: office
    nextChange: "2027-01-10T19:48:51Z"
    nextSize: "2"
    nextSizeTime: "2027-01-10T19:48:51Z"
    outcome:
      unwantedHosts:
        count: 1
        deadline: "2027-01-10T08:08:53Z"
        since: "2027-01-10T07:48:53Z"
      wantedNodes: 1
    ready: "True"
    readyNodes: 1
    reason: ScalingDown
    size: "1"
    verdict:
      message: |-
        An eviction was refused. The drain has no time limit. Move the Pods or relax their disruption budget. To give them up in this one drain, run `kubectl 5spot stop scheduledpool/office -n default --drain-timeout 1m`. the manager is draining the Node of Machine office-6jdks-z6hq2: Drain not completed yet (started at 2027-01-10T07:48:53Z):
        * Pod default/office-6jdks-z6hq2: cannot evict pod as it would violate the pod's disruption budget. The disruption budget office-6jdks-z6hq2 needs 1 healthy pods and has 1 currently
      reason: DrainBlocked
      severity: Progressing
    wantedNodes: 1
  pools: 1
  readyNodes: 1
  verdict:
    basis: 4ba19c16
    message: |-
      MachineDeployment office: An eviction was refused. The drain has no time limit. Move the Pods or relax their disruption budget. To give them up in this one drain, run `kubectl 5spot stop scheduledpool/office -n default --drain-timeout 1m`. the manager is draining the Node of Machine office-6jdks-z6hq2: Drain not completed yet (started at 2027-01-10T07:48:53Z):
      * Pod default/office-6jdks-z6hq2: cannot evict pod as it would violate the pod's disruption budget. The disruption budget office-6jdks-z6hq2 needs 1 healthy pods and has 1 currently
    reason: DrainBlocked
    severity: Progressing
