apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2027-01-10T07:48:42Z"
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
    time: "2027-01-10T07:48:42Z"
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
    time: "2027-01-10T07:49:04Z"
  name: batch
  namespace: default
  resourceVersion: "1221"
  uid: f72a34e4-fe87-40f2-98b6-f00e291bedf7
spec:
  clusterName: shop
  inside:
    replicas: 2
  machineDeployment: batch
  nodeDrainTimeout: 2s
  outside:
    replicas: 0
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
    message: '0 of 0 Nodes are Ready. Inactive until Sun 2027-01-10 19:48:51 UTC:
      stopped by anna.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T07:48:51Z"
    message: 'Inactive until Sun 2027-01-10 19:48:51 UTC: stopped by anna.'
    observedGeneration: 1
    reason: OverriddenOff
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-10T07:48:42Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 0
  inSchedule: false
  lastMatchedCluster: shop
  nextActivation: "2027-01-10T19:48:51Z"
  nextChange: "2027-01-10T19:48:51Z"
  nextSize: "2"
  nextSizeTime: "2027-01-10T19:48:51Z"
  observedGeneration: 1
  override:
    by: anna
    state: Stopped
    until: "2027-01-10T19:48:51Z"
  poolStatuses:
  - bookedSize: "2"
    clusterName: shop
    kind: MachineDeployment
    lastFailedWindow:
      message: |-
        The drain of Machine batch-zhw8p-2qrcs timed out, so the remaining Pods are deleted before their host. The remedy depends on why they stayed or returned (see docs/troubleshooting.md#a-drain-timed-out). Still running (1): default/batch-zhw8p-2qrcs. Last report: Drain not completed yet (started at 2027-01-10T07:48:53Z):
        * Pod default/batch-zhw8p-2qrcs: cannot evict pod as it would violate the pod's disruption budget. The disruption budget batch-zhw8p-2qrcs needs 1 healthy pods and has 1 currently Machines with losses (see the pool's Events): batch-zhw8p-2qrcs, batch-zhw8p-hrjch
      reason: DrainTimedOut
      time: "2027-01-10T07:48:57Z"
    name: batch
    nextChange: "2027-01-10T19:48:51Z"
    nextSize: "2"
    nextSizeTime: "2027-01-10T19:48:51Z"
    ready: "True"
    readyNodes: 0
    reason: AtDesiredSize
    size: "0"
    verdict:
      message: |-
        The last window failed at 2027-01-10T07:48:57Z: The drain of Machine batch-zhw8p-2qrcs timed out, so the remaining Pods are deleted before their host. The remedy depends on why they stayed or returned (see docs/troubleshooting.md#a-drain-timed-out). Still running (1): default/batch-zhw8p-2qrcs. Last report: Drain not completed yet (started at 2027-01-10T07:48:53Z):
        * Pod default/batch-zhw8p-2qrcs: cannot evict pod as it would violate the pod's disruption budget. The disruption budget batch-zhw8p-2qrcs needs 1 healthy pods and has 1 currently Machines with losses (see the pool's Events): batch-zhw8p-2qrcs, batch-zhw8p-hrjch
      reason: DrainTimedOut
      severity: Warning
    wantedNodes: 0
  pools: 1
  readyNodes: 0
  verdict:
    basis: 85ead02f
    message: |-
      MachineDeployment batch: The last window failed at 2027-01-10T07:48:57Z: The drain of Machine batch-zhw8p-2qrcs timed out, so the remaining Pods are deleted before their host. The remedy depends on why they stayed or returned (see docs/troubleshooting.md#a-drain-timed-out). Still running (1): default/batch-zhw8p-2qrcs. Last report: Drain not completed yet (started at 2027-01-10T07:48:53Z):
      * Pod default/batch-zhw8p-2qrcs: cannot evict pod as it would violate the pod's disruption budget. The disruption budget batch-zhw8p-2qrcs needs 1 healthy pods and has 1 currently Machines with losses (see the pool's Events): batch-zhw8p-2qrcs, batch-zhw8p-hrjch
    reason: DrainTimedOut
    severity: Warning
