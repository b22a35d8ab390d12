apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/scheduled-replicas: 2 since 2026-12-31T06:00:00Z
    5spot.finos.org/schedules: '{"pool":"office","schedules":[{"name":"office","revision":"39u8nnrmr65wp","gracePeriod":"30m0s","drainTimeout":"10m0s","asks":2}],"precedence":2,"next":{"at":"2026-12-31T13:00:00Z"}}'
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2026-12-31T10:35:37Z"
  finalizers:
  - cluster.x-k8s.io/machinedeployment
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: shop
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/scheduled-replicas: {}
          f:5spot.finos.org/schedules: {}
      f:spec:
        f:replicas: {}
    manager: 5spot-pools
    operation: Apply
    time: "2026-12-31T10:35:41Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
        f:replicas: {}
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
    time: "2026-12-31T10:35:37Z"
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
          k:{"uid":"4bb20517-d765-4207-adfa-21b791bf6af3"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-31T10:35:39Z"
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
        f:versions:
          .: {}
          k:{"version":"v1.36.3"}:
            .: {}
            f:replicas: {}
            f:version: {}
    manager: capi-core
    operation: Update
    subresource: status
    time: "2026-12-31T10:35:46Z"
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
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-31T10:35:46Z"
  name: office
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: 4bb20517-d765-4207-adfa-21b791bf6af3
  resourceVersion: "843"
  uid: 4b2857c8-7d60-4483-b2ef-c117cdaf1152
spec:
  clusterName: shop
  replicas: 2
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: shop
      cluster.x-k8s.io/deployment-name: office
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: shop
        cluster.x-k8s.io/deployment-name: office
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
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2026-12-31T10:35:46Z"
    message: ""
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-31T10:35:39Z"
    message: ""
    observedGeneration: 1
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2026-12-31T10:35:39Z"
    message: ""
    observedGeneration: 1
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2026-12-31T10:35:39Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2026-12-31T10:35:43Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2026-12-31T10:35:45Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: MachinesReady
  - lastTransitionTime: "2026-12-31T10:35:39Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2026-12-31T10:35:46Z"
    message: 'Not scaling on schedule: ScheduledPool office has the annotation cluster.x-k8s.io/paused'
    observedGeneration: 1
    reason: SchedulePaused
    status: "False"
    type: ReplicasScheduled
  - lastTransitionTime: "2026-12-31T10:35:38Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-31T10:35:39Z"
    message: ""
    observedGeneration: 1
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 2
      conditions:
      - lastTransitionTime: "2026-12-31T10:35:46Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-31T10:35:46Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2026-12-31T10:35:46Z"
        status: "True"
        type: MachineSetReady
      readyReplicas: 2
      unavailableReplicas: 0
      updatedReplicas: 2
  observedGeneration: 1
  phase: Running
  readyReplicas: 2
  replicas: 2
  selector: cluster.x-k8s.io/cluster-name=shop,cluster.x-k8s.io/deployment-name=office
  upToDateReplicas: 2
  versions:
  - replicas: 2
    version: v1.36.3
