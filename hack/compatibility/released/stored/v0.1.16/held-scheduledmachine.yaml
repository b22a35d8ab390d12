apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2027-01-08T15:43:59Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 1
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
    time: "2027-01-08T15:43:59Z"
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
              f:readyAfter: {}
        f:killSwitch: {}
        f:nodeDrainTimeout: {}
        f:nodeTaints:
          .: {}
          k:{"effect":"NoSchedule","key":"team"}:
            .: {}
            f:effect: {}
            f:key: {}
            f:value: {}
        f:priority: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:timezone: {}
          f:windows: {}
        f:version: {}
    manager: newnodes.test
    operation: Update
    time: "2027-01-08T15:43:59Z"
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
        f:nodeRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:uid: {}
        f:observedGeneration: {}
        f:outcome:
          .: {}
          f:missingNodes:
            .: {}
            f:count: {}
            f:deadline: {}
            f:since: {}
          f:wantedNodes: {}
        f:phase: {}
        f:providerID: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2027-01-08T15:44:05Z"
  name: host-2
  namespace: default
  resourceVersion: "688"
  uid: a5ee7a8b-b748-4279-a1e6-56dfafa5b3b1
spec:
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    spec: {}
  clusterName: mornings
  gracefulShutdownTimeout: 0s
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    spec:
      simulated:
        readyAfter: 1h
  killSwitch: false
  nodeDrainTimeout: 1s
  nodeTaints:
  - effect: NoSchedule
    key: team
    value: ci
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
    name: host-2
    namespace: default
  clusterRef:
    name: mornings
    scheduledMachineUID: a5ee7a8b-b748-4279-a1e6-56dfafa5b3b1
  conditions:
  - lastTransitionTime: "2027-01-08T15:44:00Z"
    message: |-
      MachineReady: * NodeHealthy:
        * Node.Ready: the simulated machine is not ready
    observedGeneration: 1
    reason: Starting
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-08T15:44:05Z"
    message: |-
      * NodeHealthy:
        * Node.Ready: the simulated machine is not ready
    observedGeneration: 1
    reason: NotReady
    status: "False"
    type: MachineReady
  - lastTransitionTime: "2027-01-08T15:44:00Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2027-01-08T15:44:05Z"
    message: Node host-2 is not Ready; the declared taints will be applied when it
      becomes Ready
    observedGeneration: 1
    reason: NodeNotReady
    status: "False"
    type: NodeTainted
  - lastTransitionTime: "2027-01-08T15:43:59Z"
    message: ""
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2027-01-08T15:44:00Z"
    message: 'Active indefinitely (UTC): in the window, mon-sun 00:00 to 00:00 of
      the next day.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-08T15:44:00Z"
    message: ""
    observedGeneration: 1
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2027-01-08T15:44:00Z"
    message: ""
    observedGeneration: 1
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-08T15:43:59Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: true
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    name: host-2
    namespace: default
  lastScheduledTime: "2027-01-08T15:43:59Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: host-2
    namespace: default
  nodeRef:
    apiVersion: v1
    kind: Node
    name: host-2
    uid: f2a8ca68-0d4f-4456-97b0-34bed6f0811c
  observedGeneration: 1
  outcome:
    missingNodes:
      count: 1
      deadline: "2027-01-08T16:03:59Z"
      since: "2027-01-08T15:43:59Z"
    wantedNodes: 1
  phase: Active
  providerID: host://default/host-2
  verdict:
    basis: 74f327c5
    message: |-
      MachineReady: * NodeHealthy:
        * Node.Ready: the simulated machine is not ready
    reason: Starting
    severity: Progressing
