apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/scale-down: 0 since 2027-01-01T06:38:00Z
    5spot.finos.org/scheduled-replicas: 0 since 2027-01-01T06:38:00Z
    5spot.finos.org/schedules: '{"pool":"builders","schedules":[{"name":"builders","revision":"1pu7gfok33k7s","drainTimeout":"15s"}],"precedence":2,"next":{"at":"2027-01-02T04:00:00Z","min":1,"max":1},"drain":{"timeout":"15s","of":["builders"]}}'
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2027-01-01T06:36:45Z"
  finalizers:
  - cluster.x-k8s.io/machinedeployment
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: shop
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/scale-down: {}
          f:5spot.finos.org/scheduled-replicas: {}
          f:5spot.finos.org/schedules: {}
      f:spec:
        f:replicas: {}
    manager: 5spot-pools
    operation: Apply
    time: "2027-01-01T06:38:00Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
        f:template:
          .: {}
          f:spec:
            .: {}
            f:bootstrap:
              .: {}
              f:configRef:
                .: {}
                f:apiGroup: {}
                f:kind: {}
                f:name: {}
            f:clusterName: {}
            f:infrastructureRef:
              .: {}
              f:apiGroup: {}
              f:kind: {}
              f:name: {}
            f:version: {}
    manager: operations.test
    operation: Update
    time: "2027-01-01T06:36:45Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:machinedeployment.clusters.x-k8s.io/revision: {}
        f:finalizers:
          .: {}
          v:"cluster.x-k8s.io/machinedeployment": {}
        f:ownerReferences:
          .: {}
          k:{"uid":"b8e4ed4e-fcd0-435d-881d-c95f104fedc1"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-01T06:36:47Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:conditions:
          .: {}
          k:{"type":"ReplicasScheduled"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"WindowFailed"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2027-01-01T06:38:17Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:availableReplicas: {}
        f:conditions:
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Deleting"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"MachinesReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"MachinesUpToDate"}:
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
          k:{"type":"Remediating"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"RollingOut"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ScalingDown"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ScalingUp"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:deprecated:
          .: {}
          f:v1beta1:
            .: {}
            f:availableReplicas: {}
            f:conditions: {}
            f:readyReplicas: {}
            f:unavailableReplicas: {}
            f:updatedReplicas: {}
        f:observedGeneration: {}
        f:phase: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:selector: {}
        f:upToDateReplicas: {}
    manager: capi-core
    operation: Update
    subresource: status
    time: "2027-01-01T06:38:26Z"
  name: builders
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: b8e4ed4e-fcd0-435d-881d-c95f104fedc1
  resourceVersion: "1010"
  uid: 5123d640-70a3-47ac-a168-9c6901cca97c
spec:
  clusterName: shop
  replicas: 0
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: shop
      cluster.x-k8s.io/deployment-name: builders
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: shop
        cluster.x-k8s.io/deployment-name: builders
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: HostConfigTemplate
          name: workers
      clusterName: shop
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HostMachineTemplate
        name: workers
      version: v1.36.3
status:
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-01T06:36:54Z"
    message: ""
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 2
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 2
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2027-01-01T06:38:26Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2027-01-01T06:36:51Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2027-01-01T06:38:25Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: MachinesReady
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2027-01-01T06:36:45Z"
    message: 'Scheduled replicas: 0 (ScheduledPool builders). Inactive until Sat 2027-01-02
      04:00 UTC: outside windows[0], mon-sun 04:00 to 06:38.'
    observedGeneration: 2
    reason: OutOfWindow
    status: "True"
    type: ReplicasScheduled
  - lastTransitionTime: "2027-01-01T06:38:17Z"
    message: |-
      nodeDrainTimeout expired, so Machine builders-8585s-vr5z4 is deleted with its remaining Pods. Drain not completed yet (started at 2027-01-01T06:38:02Z):
      * Pod default/builders-8585s-vr5z4: cannot evict pod as it would violate the pod's disruption budget. The disruption budget builders-8585s-vr5z4 needs 1 healthy pods and has 1 currently
    observedGeneration: 2
    reason: DrainTimedOut
    status: "True"
    type: WindowFailed
  - lastTransitionTime: "2027-01-01T06:36:46Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-01T06:36:47Z"
    message: ""
    observedGeneration: 2
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 0
      conditions:
      - lastTransitionTime: "2027-01-01T06:36:54Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-01T06:36:54Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2027-01-01T06:38:26Z"
        status: "True"
        type: MachineSetReady
      readyReplicas: 0
      unavailableReplicas: 0
      updatedReplicas: 0
  observedGeneration: 2
  phase: Running
  readyReplicas: 0
  replicas: 0
  selector: cluster.x-k8s.io/cluster-name=shop,cluster.x-k8s.io/deployment-name=builders
  upToDateReplicas: 0
