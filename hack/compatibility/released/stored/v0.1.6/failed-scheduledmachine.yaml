apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2026-12-31T11:04:23Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 2
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
    manager: manager
    operation: Update
    time: "2026-12-31T11:04:25Z"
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
          f:spec:
            .: {}
            f:simulated:
              .: {}
              f:startError: {}
        f:killSwitch: {}
        f:nodeDrainTimeout: {}
        f:nodeTaints:
          .: {}
          k:{"effect":"NoSchedule","key":"lent"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:value: {}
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
    time: "2026-12-31T11:04:42Z"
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
    time: "2026-12-31T11:04:45Z"
  name: worker
  namespace: team
  resourceVersion: "720"
  uid: 53cf09ed-4f0c-4474-9f5b-6440663ac3e5
spec:
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    spec: {}
  clusterName: prod
  gracefulShutdownTimeout: 0s
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec:
      simulated:
        startError: the host does not answer
  killSwitch: false
  nodeDrainTimeout: 10m
  nodeTaints:
  - effect: NoSchedule
    key: lent
    value: "true"
  nodeVolumeDetachTimeout: 30m
  priority: 50
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "09:00"
      start: "06:00"
  version: v1.36.3
status:
  clusterRef:
    name: prod
    scheduledMachineUID: 53cf09ed-4f0c-4474-9f5b-6440663ac3e5
  conditions:
  - lastTransitionTime: "2026-12-31T11:04:43Z"
    message: 'Inactive until Fri 2027-01-01 06:00 UTC: outside windows[0], mon-sun
      06:00 to 09:00.'
    observedGeneration: 2
    reason: OutOfWindow
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T11:04:38Z"
    message: 'Inactive until Fri 2027-01-01 06:00 UTC: outside windows[0], mon-sun
      06:00 to 09:00.'
    observedGeneration: 2
    reason: NoMachine
    status: "False"
    type: MachineReady
  - lastTransitionTime: "2026-12-31T11:04:25Z"
    message: Cluster API has not found a Node for the Machine yet
    observedGeneration: 2
    reason: NoNodeYet
    status: Unknown
    type: NodeTainted
  - lastTransitionTime: "2026-12-31T11:04:25Z"
    message: ""
    observedGeneration: 2
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2026-12-31T11:04:43Z"
    message: 'Inactive until Fri 2027-01-01 06:00 UTC: outside windows[0], mon-sun
      06:00 to 09:00.'
    observedGeneration: 2
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-31T11:04:25Z"
    message: ""
    observedGeneration: 2
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2026-12-31T11:04:25Z"
    message: ""
    observedGeneration: 2
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2026-12-31T11:04:24Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: false
  lastFailedWindow:
    message: 'The infrastructure provider has not provisioned a host: check its logs
      (0 of 2 completed)'
    reason: NotReady
    time: "2026-12-31T11:04:25Z"
  lastScheduledTime: "2026-12-31T11:04:37Z"
  nextActivation: "2027-01-01T06:00:00Z"
  nextChange: "2027-01-01T06:00:00Z"
  nextCleanup: "2027-01-01T09:00:00Z"
  nextSize: "1"
  nextSizeTime: "2027-01-01T06:00:00Z"
  observedGeneration: 2
  phase: Inactive
  verdict:
    basis: e4395358
    message: 'The last window failed, with no usable Node since 2026-12-31T11:04:25Z.
      The infrastructure provider has not provisioned a host: check its logs (0 of
      2 completed)'
    reason: LastWindowFailed
    severity: Warning
