apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/saved-bounds: '{"min":"2","max":"5"}'
    5spot.finos.org/saved-replicas: "3"
    5spot.finos.org/scale-down: 0 since 2026-12-30T20:54:54Z
    5spot.finos.org/scheduled-replicas: 0 since 2026-12-30T18:00:00Z
    5spot.finos.org/schedules: '{"pool":"asleep","schedules":[{"name":"asleep","revision":"1bgykw46yoowp","drainTimeout":"10m0s"}],"precedence":1,"next":{"at":"2026-12-31T08:00:00Z","own":true},"drain":{"timeout":"10m0s","of":["asleep"]}}'
    5spot.finos.org/take-over: size
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "0"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "0"
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2026-12-30T20:54:43Z"
  finalizers:
  - cluster.x-k8s.io/machinedeployment
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: shop
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: {}
          f:cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: {}
      f:spec:
        f:replicas: {}
    manager: helm
    operation: Apply
    time: "2026-12-30T20:54:58Z"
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
    time: "2026-12-30T20:54:43Z"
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
          k:{"uid":"8484ce95-4145-4a7a-8cb7-42e1241b0fc2"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-30T20:54:45Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          k:{"type":"ReplicasScheduled"}:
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
    time: "2026-12-30T20:54:54Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:availableReplicas: {}
        f:conditions:
          .: {}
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
    time: "2026-12-30T20:54:58Z"
  name: asleep
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: 8484ce95-4145-4a7a-8cb7-42e1241b0fc2
  resourceVersion: "857"
  uid: 501ae487-e5cc-404f-85b5-a55e75d1e2d6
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
      cluster.x-k8s.io/deployment-name: asleep
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: shop
        cluster.x-k8s.io/deployment-name: asleep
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
  - lastTransitionTime: "2026-12-30T20:54:52Z"
    message: ""
    observedGeneration: 3
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T20:54:45Z"
    message: ""
    observedGeneration: 3
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2026-12-30T20:54:45Z"
    message: ""
    observedGeneration: 3
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2026-12-30T20:54:58Z"
    message: ""
    observedGeneration: 3
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2026-12-30T20:54:49Z"
    message: ""
    observedGeneration: 3
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2026-12-30T20:54:57Z"
    message: ""
    observedGeneration: 3
    reason: NoReplicas
    status: "True"
    type: MachinesReady
  - lastTransitionTime: "2026-12-30T20:54:45Z"
    message: ""
    observedGeneration: 3
    reason: NoReplicas
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2026-12-30T20:54:51Z"
    message: 'Scheduled replicas: 0 (ScheduledPool asleep). Inactive until Thu 2026-12-31
      08:00 UTC: outside windows[0], mon-sun 08:00 to 18:00.'
    observedGeneration: 3
    reason: OutOfWindow
    status: "True"
    type: ReplicasScheduled
  - lastTransitionTime: "2026-12-30T20:54:44Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-30T20:54:45Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 0
      conditions:
      - lastTransitionTime: "2026-12-30T20:54:52Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-30T20:54:52Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2026-12-30T20:54:58Z"
        status: "True"
        type: MachineSetReady
      readyReplicas: 0
      unavailableReplicas: 0
      updatedReplicas: 0
  observedGeneration: 3
  phase: Running
  readyReplicas: 0
  replicas: 0
  selector: cluster.x-k8s.io/cluster-name=shop,cluster.x-k8s.io/deployment-name=asleep
  upToDateReplicas: 0
