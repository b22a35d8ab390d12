apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  creationTimestamp: "2027-01-09T17:44:58Z"
  finalizers:
  - 5spot.finos.org/scheduledmachine
  generation: 3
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
    time: "2027-01-09T17:44:59Z"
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
        f:priority: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:timezone: {}
          f:windows: {}
        f:version: {}
    manager: operations.test
    operation: Update
    time: "2027-01-09T17:45:09Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:appliedNodeTaints: {}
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
        f:nextActivation: {}
        f:nextChange: {}
        f:nextSize: {}
        f:nextSizeTime: {}
        f:nodeRef:
          .: {}
          f:apiVersion: {}
          f:kind: {}
          f:name: {}
          f:uid: {}
        f:observedGeneration: {}
        f:outcome:
          .: {}
          f:unwantedHosts:
            .: {}
            f:count: {}
            f:deadline: {}
            f:since: {}
        f:override:
          .: {}
          f:by: {}
          f:state: {}
          f:until: {}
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
    time: "2027-01-09T17:45:16Z"
  name: office
  namespace: default
  resourceVersion: "784"
  uid: 2f0c672b-febb-4a36-9171-170e80b42906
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
  nodeDrainTimeout: 10h
  nodeTaints:
  - effect: NoSchedule
    key: team
    value: ci
  - effect: NoSchedule
    key: gpu
    value: "true"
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
  appliedNodeTaints:
  - effect: NoSchedule
    key: team
    value: ci
  - effect: NoSchedule
    key: gpu
    value: "true"
  bootstrapRef:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: HostConfig
    name: office
    namespace: default
  clusterRef:
    name: shop
    scheduledMachineUID: 2f0c672b-febb-4a36-9171-170e80b42906
  conditions:
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: |-
      MachineReady: Waiting to delete Machine office: the manager is draining the Node (started 2027-01-09T17:45:13Z, times out 2027-01-09T19:45:13Z): Drain not completed yet (started at 2027-01-09T17:45:13Z):
      * Pod default/database-office: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database-office needs 1 healthy pods and has 1 currently
    observedGeneration: 3
    reason: DrainBlocked
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-09T17:45:13Z"
    message: |-
      Waiting to delete Machine office: the manager is draining the Node (started 2027-01-09T17:45:13Z, times out 2027-01-09T19:45:13Z): Drain not completed yet (started at 2027-01-09T17:45:13Z):
      * Pod default/database-office: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database-office needs 1 healthy pods and has 1 currently
    observedGeneration: 3
    reason: ShuttingDown
    status: "False"
    type: MachineReady
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: ""
    observedGeneration: 3
    reason: UpToDate
    status: "True"
    type: MachineUpToDate
  - lastTransitionTime: "2027-01-09T17:45:02Z"
    message: ""
    observedGeneration: 3
    reason: Applied
    status: "True"
    type: NodeTainted
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: ""
    observedGeneration: 3
    reason: Accepted
    status: "True"
    type: ObjectsValid
  - lastTransitionTime: "2027-01-09T17:45:13Z"
    message: 'Inactive until Sun 2027-01-10 05:45:13 UTC: stopped by anna.'
    observedGeneration: 3
    reason: OverriddenOff
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: ""
    observedGeneration: 3
    reason: Valid
    status: "True"
    type: ScheduleValid
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: ""
    observedGeneration: 3
    reason: NoConflict
    status: "False"
    type: TaintOwnershipConflict
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  inSchedule: false
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: HostMachine
    name: office
    namespace: default
  lastScheduledTime: "2027-01-09T17:44:59Z"
  machineRef:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: office
    namespace: default
  nextActivation: "2027-01-10T05:45:13Z"
  nextChange: "2027-01-10T05:45:13Z"
  nextSize: "1"
  nextSizeTime: "2027-01-10T05:45:13Z"
  nodeRef:
    apiVersion: v1
    kind: Node
    name: office
    uid: 9dca1b75-1866-4c9b-9d68-ade4d03b03a3
  observedGeneration: 3
  outcome:
    unwantedHosts:
      count: 1
      deadline: "2027-01-09T20:35:13Z"
      since: "2027-01-09T17:45:13Z"
  override:
    by: anna
    state: Stopped
    until: "2027-01-10T05:45:13Z"
  phase: ShuttingDown
  providerID: host://default/office
  verdict:
    basis: e824646e
    message: |-
      MachineReady: Waiting to delete Machine office: the manager is draining the Node (started 2027-01-09T17:45:13Z, times out 2027-01-09T19:45:13Z): Drain not completed yet (started at 2027-01-09T17:45:13Z):
      * Pod default/database-office: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database-office needs 1 healthy pods and has 1 currently
    reason: DrainBlocked
    severity: Progressing
