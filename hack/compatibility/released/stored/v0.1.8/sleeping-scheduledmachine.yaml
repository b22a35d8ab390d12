apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2027-01-01T20:02:58Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
        f:gracefulShutdownTimeout: {}
        f:killSwitch: {}
        f:nodeDrainTimeout: {}
        f:nodeVolumeDetachTimeout: {}
        f:priority: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:timezone: {}
          f:windows: {}
        f:templatesFrom:
          .: {}
          f:machineDeployment: {}
    manager: scheduledpool.test
    operation: Update
    time: "2027-01-01T20:02:58Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
    manager: 5spot-in-process-1
    operation: Update
    time: "2027-01-01T20:02:59Z"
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
    manager: 5spot-in-process-1
    operation: Update
    subresource: status
    time: "2027-01-01T20:03:16Z"
  name: worker
  namespace: default
  resourceVersion: "1281"
  uid: f19714b4-93b9-4132-8963-b773fd885264
spec:
  clusterName: shop
  gracefulShutdownTimeout: 0s
  killSwitch: false
  nodeDrainTimeout: 5m
  nodeVolumeDetachTimeout: 30m
  priority: 50
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "21:02"
      start: "19:02"
  templatesFrom:
    machineDeployment: gpu
status:
  clusterRef:
    name: shop
    scheduledMachineUID: f19714b4-93b9-4132-8963-b773fd885264
  conditions:
  - lastTransitionTime: "2027-01-01T20:02:59Z"
    message: 'Inactive until Sat 2027-01-02 19:02 UTC: outside the window, mon-sun
      19:02 to 21:02.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-01T20:03:13Z"
    message: 'Inactive until Sat 2027-01-02 19:02 UTC: outside the window, mon-sun
      19:02 to 21:02.'
    observedGeneration: 1
    reason: NoMachine
    status: "False"
    type: MachineReady
  - lastTransitionTime: "2027-01-01T20:03:16Z"
    message: Cluster API has not found a Node yet
    observedGeneration: 1
    reason: NoNodeYet
    status: Unknown
    type: NodeTainted
  - lastTransitionTime: "2027-01-01T20:02:59Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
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
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2027-01-01T20:02:59Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-01T20:02:58Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: false
  lastNodeName: worker
  lastProviderID: host://default/worker
  lastScheduledTime: "2027-01-01T20:02:59Z"
  nextActivation: "2027-01-02T19:02:00Z"
  nextChange: "2027-01-02T19:02:00Z"
  nextCleanup: "2027-01-02T21:02:00Z"
  nextSize: "1"
  nextSizeTime: "2027-01-02T19:02:00Z"
  observedGeneration: 1
  phase: Inactive
  verdict:
    basis: e4395358
    message: 'Inactive until Sat 2027-01-02 19:02 UTC: outside the window, mon-sun
      19:02 to 21:02.'
    reason: OutOfWindow
    severity: OK
