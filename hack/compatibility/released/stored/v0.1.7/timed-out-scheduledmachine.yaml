apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2027-01-01T06:36:45Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:bootstrapSpec:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:spec: {}
        f:clusterName: {}
        f:gracefulShutdownTimeout: {}
        f:infrastructureSpec:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:spec: {}
        f:killSwitch: {}
        f:nodeDrainTimeout: {}
        f:nodeVolumeDetachTimeout: {}
        f:priority: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:timezone: {}
          f:windows: {}
        f:version: {}
    manager: operations.test
    operation: Update
    time: "2027-01-01T06:36:45Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
    manager: manager
    operation: Update
    time: "2027-01-01T06:36:46Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:clusterRef:
          .: {}
          f:name: {}
          f:scheduledMachineUID: {}
        f:conditions:
          .: {}
          k:{"type":"MachineReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"NodeTainted"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ObjectsValid"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Paused"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Ready"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ScheduleActive"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ScheduleValid"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"TaintOwnershipConflict"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:inSchedule: {}
        f:lastFailedWindow:
          .: {}
          f:message: {}
          f:reason: {}
          f:time: {}
        f:lastNodeName: {}
        f:lastProviderID: {}
        f:lastScheduledTime: {}
        f:nextActivation: {}
        f:nextChange: {}
        f:nextCleanup: {}
        f:nextSize: {}
        f:nextSizeTime: {}
        f:observedGeneration: {}
        f:phase: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2027-01-01T06:38:23Z"
  name: worker
  namespace: default
  resourceVersion: "987"
  uid: ca2ad1f9-48b5-4cf8-b17c-09df5f4bdd9f
spec:
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    spec: {}
  clusterName: shop
  gracefulShutdownTimeout: 0s
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec: {}
  killSwitch: false
  nodeDrainTimeout: 15s
  nodeVolumeDetachTimeout: 30m
  priority: 50
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "06:38"
      start: "04:00"
  version: v1.36.3
status:
  clusterRef:
    name: shop
    scheduledMachineUID: ca2ad1f9-48b5-4cf8-b17c-09df5f4bdd9f
  conditions:
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: 'Inactive until Sat 2027-01-02 04:00 UTC: outside windows[0], mon-sun
      04:00 to 06:38.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T06:38:00Z"
    message: 'Inactive until Sat 2027-01-02 04:00 UTC: outside windows[0], mon-sun
      04:00 to 06:38.'
    observedGeneration: 1
    reason: NoMachine
    status: "False"
    type: MachineReady
  - lastTransitionTime: "2027-01-01T06:38:23Z"
    message: There is no Machine
    observedGeneration: 1
    reason: NoNodeYet
    status: Unknown
    type: NodeTainted
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2027-01-01T06:38:00Z"
    message: 'Inactive until Sat 2027-01-02 04:00 UTC: outside windows[0], mon-sun
      04:00 to 06:38.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 1
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-01T06:36:45Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: false
  lastFailedWindow:
    message: |-
      The drain of Node worker timed out after 15s, so its host is deleted with the remaining Pods, regardless of PodDisruptionBudgets. To wait longer, increase spec.nodeDrainTimeout. Cluster API last reported: Drain not completed yet (started at 2027-01-01T06:38:00Z):
      * Pod default/worker: cannot evict pod as it would violate the pod's disruption budget. The disruption budget worker needs 1 healthy pods and has 1 currently
    reason: DrainTimedOut
    time: "2027-01-01T06:38:21Z"
  lastNodeName: worker
  lastProviderID: host://default/worker
  lastScheduledTime: "2027-01-01T06:36:46Z"
  nextActivation: "2027-01-02T04:00:00Z"
  nextChange: "2027-01-02T04:00:00Z"
  nextCleanup: "2027-01-02T06:38:00Z"
  nextSize: "1"
  nextSizeTime: "2027-01-02T04:00:00Z"
  observedGeneration: 1
  phase: Inactive
  verdict:
    basis: e4395358
    message: |-
      The last window failed at 2027-01-01T06:38:21Z: The drain of Node worker timed out after 15s, so its host is deleted with the remaining Pods, regardless of PodDisruptionBudgets. To wait longer, increase spec.nodeDrainTimeout. Cluster API last reported: Drain not completed yet (started at 2027-01-01T06:38:00Z):
      * Pod default/worker: cannot evict pod as it would violate the pod's disruption budget. The disruption budget worker needs 1 healthy pods and has 1 currently
    reason: LastWindowFailed
    severity: Warning
