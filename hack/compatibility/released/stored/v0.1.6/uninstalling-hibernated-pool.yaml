apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/final-size: '{"replicas":2,"bounds":{"min":"1","max":"5"}}'
    5spot.finos.org/scale-down: 0 since 2026-12-31T10:36:18Z
    5spot.finos.org/scheduled-replicas: 0 since 2026-12-31T02:36:00Z
    5spot.finos.org/schedules: '{"pool":"hibernated","schedules":[{"name":"hibernated","revision":"3t57bwj9w4orf","drainTimeout":"10m0s"}],"precedence":1,"next":{"at":"2026-12-31T18:36:00Z","own":true},"drain":{"timeout":"10m0s","of":["hibernated"]}}'
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2026-12-31T10:36:12Z"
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
          f:5spot.finos.org/scale-down: {}
          f:5spot.finos.org/scheduled-replicas: {}
          f:5spot.finos.org/schedules: {}
    manager: 5spot-pools
    operation: Apply
    time: "2026-12-31T10:36:18Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations: {}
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
    time: "2026-12-31T10:36:12Z"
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
          k:{"uid":"fce1cd86-e606-4b61-ae34-725cd0a5168d"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-31T10:36:15Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/final-size: {}
          f:cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: {}
          f:cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: {}
      f:spec:
        f:replicas: {}
    manager: 5spot-uninstall
    operation: Update
    time: "2026-12-31T10:36:25Z"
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
    time: "2026-12-31T10:36:25Z"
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
    time: "2026-12-31T10:36:29Z"
  name: hibernated
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: fce1cd86-e606-4b61-ae34-725cd0a5168d
  resourceVersion: "931"
  uid: 030baf61-1d6c-4e2d-a0d3-22d87d40d065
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
      cluster.x-k8s.io/deployment-name: hibernated
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: shop
        cluster.x-k8s.io/deployment-name: hibernated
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
  - lastTransitionTime: "2026-12-31T10:36:26Z"
    message: 0 available replicas, at least 2 required (spec.strategy.rollout.maxUnavailable
      is 0, spec.replicas is 2)
    observedGeneration: 3
    reason: NotAvailable
    status: "False"
    type: Available
  - lastTransitionTime: "2026-12-31T10:36:15Z"
    message: ""
    observedGeneration: 3
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2026-12-31T10:36:15Z"
    message: ""
    observedGeneration: 3
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2026-12-31T10:36:24Z"
    message: ""
    observedGeneration: 3
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2026-12-31T10:36:26Z"
    message: Scaling up from 0 to 2 replicas
    observedGeneration: 3
    reason: ScalingUp
    status: "True"
    type: ScalingUp
  - lastTransitionTime: "2026-12-31T10:36:27Z"
    message: '* Machines hibernated-twg2j-2lqmr, hibernated-twg2j-8kfcz: Condition
      Ready not yet reported'
    observedGeneration: 3
    reason: ReadyUnknown
    status: Unknown
    type: MachinesReady
  - lastTransitionTime: "2026-12-31T10:36:15Z"
    message: ""
    observedGeneration: 3
    reason: NoReplicas
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2026-12-31T10:36:25Z"
    message: 'Not scaling on schedule: ScheduledPool hibernated has the annotation
      cluster.x-k8s.io/paused'
    observedGeneration: 3
    reason: SchedulePaused
    status: "False"
    type: ReplicasScheduled
  - lastTransitionTime: "2026-12-31T10:36:13Z"
    message: ""
    observedGeneration: 3
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-31T10:36:15Z"
    message: ""
    observedGeneration: 3
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 0
      conditions:
      - lastTransitionTime: "2026-12-31T10:36:26Z"
        message: Minimum availability requires 2 replicas, current 0 available
        reason: WaitingForAvailableMachines
        severity: Warning
        status: "False"
        type: Ready
      - lastTransitionTime: "2026-12-31T10:36:26Z"
        message: Minimum availability requires 2 replicas, current 0 available
        reason: WaitingForAvailableMachines
        severity: Warning
        status: "False"
        type: Available
      - lastTransitionTime: "2026-12-31T10:36:29Z"
        message: Scaling up MachineSet to 2 replicas (actual 0)
        reason: ScalingUp
        severity: Warning
        status: "False"
        type: MachineSetReady
      readyReplicas: 0
      unavailableReplicas: 2
      updatedReplicas: 0
  observedGeneration: 3
  phase: ScalingUp
  readyReplicas: 0
  replicas: 0
  selector: cluster.x-k8s.io/cluster-name=shop,cluster.x-k8s.io/deployment-name=hibernated
  upToDateReplicas: 0
