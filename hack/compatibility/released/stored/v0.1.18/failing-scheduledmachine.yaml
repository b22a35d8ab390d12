apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2027-01-10T07:48:21Z"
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
          f:spec:
            .: {}
            f:simulated:
              .: {}
              f:startError: {}
        f:killSwitch: {}
        f:nodeDrainTimeout: {}
        f:priority: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:timezone: {}
          f:windows: {}
        f:version: {}
    manager: operations.test
    operation: Update
    time: "2027-01-10T07:48:21Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"5spot.finos.org/scheduledmachine": {}
    manager: manager
    operation: Update
    time: "2027-01-10T07:48:23Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:bootstrapRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:namespace: {}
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
          k:{"type":"MachineUpToDate"}:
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
        f:infrastructureRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:namespace: {}
        f:lastScheduledTime: {}
        f:machineRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:namespace: {}
        f:observedGeneration: {}
        f:outcome:
          .: {}
          f:missingNodes:
            .: {}
            f:count: {}
            f:deadline: {}
            f:since: {}
          f:providerReports: {}
          f:wantedNodes: {}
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
    time: "2027-01-10T07:48:35Z"
  name: failing
  namespace: default
  resourceVersion: "806"
  uid: d3ec9b28-b8b1-44ee-aad6-213c51e01e52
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
    spec:
      simulated:
        startError: no capacity in zone a
  killSwitch: false
  nodeDrainTimeout: 30s
  priority: 50
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "00:00"
      start: "00:00"
  version: v1.36.3
status:
  bootstrapRef:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    name: failing
    namespace: default
  clusterRef:
    name: shop
    scheduledMachineUID: d3ec9b28-b8b1-44ee-aad6-213c51e01e52
  conditions:
  - lastTransitionTime: "2027-01-10T07:48:25Z"
    message: |-
      HostMachine failing reports InstanceReady: InstanceProvisionFailed: no capacity in zone a
      * InfrastructureReady: 0 of 2 completed
      * NodeHealthy: Waiting for HostMachine to report spec.providerID
    observedGeneration: 1
    reason: Starting
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T07:48:31Z"
    message: |-
      HostMachine failing reports InstanceReady: InstanceProvisionFailed: no capacity in zone a
      * InfrastructureReady: 0 of 2 completed
      * NodeHealthy: Waiting for HostMachine to report spec.providerID
    observedGeneration: 1
    reason: NotReady
    status: "False"
    type: MachineReady
  - lastTransitionTime: "2027-01-10T07:48:25Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2027-01-10T07:48:26Z"
    message: Cluster API has not found a Node yet
    observedGeneration: 1
    reason: NoNodeYet
    status: Unknown
    type: NodeTainted
  - lastTransitionTime: "2027-01-10T07:48:25Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2027-01-10T07:48:25Z"
    message: 'Active indefinitely (UTC): in the window, mon-sun 00:00 to 00:00 of
      the next day.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-10T07:48:25Z"
    message: ""
    observedGeneration: 1
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2027-01-10T07:48:26Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-10T07:48:22Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: true
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    name: failing
    namespace: default
  lastScheduledTime: "2027-01-10T07:48:25Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: failing
    namespace: default
  observedGeneration: 1
  outcome:
    missingNodes:
      count: 1
      deadline: "2027-01-10T08:08:25Z"
      since: "2027-01-10T07:48:25Z"
    providerReports: true
    wantedNodes: 1
  phase: Active
  verdict:
    basis: 169e16f1
    message: |-
      HostMachine failing reports InstanceReady: InstanceProvisionFailed: no capacity in zone a
      * InfrastructureReady: 0 of 2 completed
      * NodeHealthy: Waiting for HostMachine to report spec.providerID
    reason: Starting
    severity: Progressing
