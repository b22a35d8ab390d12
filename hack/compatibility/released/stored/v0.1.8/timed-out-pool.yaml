apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/scale-down: 0 since 2027-01-01T20:03:13Z
    5spot.finos.org/scheduled-replicas: 0 since 2027-01-01T21:02:00Z
    5spot.finos.org/schedules: '{"pool":"db","schedules":[{"name":"db","revision":"2h4evha321lnn","drainTimeout":"2s"}],"precedence":2,"next":{"at":"2027-01-02T19:02:00Z","min":1,"max":1},"drain":{"timeout":"2s","of":["db"]}}'
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2027-01-01T20:02:58Z"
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
    time: "2027-01-01T20:03:13Z"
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
    manager: scheduledpool.test
    operation: Update
    time: "2027-01-01T20:02:58Z"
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
          k:{"uid":"48637d92-5de6-4f49-9afd-7600bef0f8ad"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-01T20:03:01Z"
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
    manager: 5spot-in-process-1
    operation: Update
    subresource: status
    time: "2027-01-01T20:03:17Z"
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
    time: "2027-01-01T20:03:18Z"
  name: db
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: 48637d92-5de6-4f49-9afd-7600bef0f8ad
  resourceVersion: "1290"
  uid: 75667c11-cee8-4391-ad68-5152da362787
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
      cluster.x-k8s.io/deployment-name: db
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: shop
        cluster.x-k8s.io/deployment-name: db
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: HostConfigTemplate
          name: gpu
      clusterName: shop
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HostMachineTemplate
        name: gpu
      version: v1.36.3
status:
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-01T20:03:07Z"
    message: ""
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-01T20:03:00Z"
    message: ""
    observedGeneration: 2
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2027-01-01T20:03:00Z"
    message: ""
    observedGeneration: 2
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2027-01-01T20:03:13Z"
    message: Scaling down from 1 to 0 replicas
    observedGeneration: 2
    reason: ScalingDown
    status: "True"
    type: ScalingDown
  - lastTransitionTime: "2027-01-01T20:03:05Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2027-01-01T20:03:16Z"
    message: |-
      * Machine db-5vr25-ldsdh:
        * Deleting: Machine deletion in progress, stage: DrainingNode
    observedGeneration: 2
    reason: NotReady
    status: "False"
    type: MachinesReady
  - lastTransitionTime: "2027-01-01T20:03:00Z"
    message: ""
    observedGeneration: 2
    reason: UpToDate
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2027-01-01T20:02:59Z"
    message: 'Scheduled replicas: 0 (ScheduledPool db). Inactive until Sat 2027-01-02
      19:02 UTC: outside the window, mon-sun 19:02 to 21:02.'
    observedGeneration: 2
    reason: OutOfWindow
    status: "True"
    type: ReplicasScheduled
  - lastTransitionTime: "2027-01-01T20:03:17Z"
    message: |-
      The drain of Machine db-5vr25-ldsdh timed out, so its host is deleted with the remaining Pods. To wait longer, increase nodeDrainTimeout. If a Pod may stop with its host, select it in a MachineDrainRule with the behavior Skip. Last report: Drain not completed yet (started at 2027-01-01T20:03:15Z):
      * Pod default/db-5vr25-ldsdh: cannot evict pod as it would violate the pod's disruption budget. The disruption budget db-5vr25-ldsdh needs 1 healthy pods and has 1 currently
    observedGeneration: 2
    reason: DrainTimedOut
    status: Unknown
    type: WindowFailed
  - lastTransitionTime: "2027-01-01T20:02:59Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-01T20:03:00Z"
    message: ""
    observedGeneration: 2
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 1
      conditions:
      - lastTransitionTime: "2027-01-01T20:03:07Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-01T20:03:07Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2027-01-01T20:03:16Z"
        message: Scaling down MachineSet to 0 replicas (actual 1)
        reason: ScalingDown
        severity: Warning
        status: "False"
        type: MachineSetReady
      readyReplicas: 1
      unavailableReplicas: 0
      updatedReplicas: 1
  observedGeneration: 2
  phase: ScalingDown
  readyReplicas: 0
  replicas: 1
  selector: cluster.x-k8s.io/cluster-name=shop,cluster.x-k8s.io/deployment-name=db
  upToDateReplicas: 1
  versions:
  - replicas: 1
    version: v1.36.3
