apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/grace-period: 2 since 2026-12-28T12:36:00Z
    5spot.finos.org/scheduled-replicas: 0 since 2026-12-28T12:36:00Z
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2026-12-28T12:35:17Z"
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
          f:5spot.finos.org/grace-period: {}
          f:5spot.finos.org/scheduled-replicas: {}
      f:spec:
        f:replicas: {}
    manager: 5spot-pools
    operation: Apply
    time: "2026-12-28T12:36:00Z"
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
    manager: store.test
    operation: Update
    time: "2026-12-28T12:35:17Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:machinedeployment.clusters.x-k8s.io/revision: {}
        f:finalizers:
          .: {}
          v:"cluster.x-k8s.io/machinedeployment": {}
        f:ownerReferences:
          .: {}
          k:{"uid":"4fc8dc84-7c75-48b2-b65d-50b2042583cb"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-28T12:35:20Z"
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
        f:versions:
          .: {}
          k:{"version":"v1.36.3"}:
            .: {}
            f:replicas: {}
            f:version: {}
    manager: capi-core
    operation: Update
    subresource: status
    time: "2026-12-28T12:35:28Z"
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
    time: "2026-12-28T12:36:10Z"
  name: closing
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: 4fc8dc84-7c75-48b2-b65d-50b2042583cb
  resourceVersion: "1043"
  uid: 1bd6643e-2e36-4473-bb38-746086847ae0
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
      cluster.x-k8s.io/deployment-name: closing
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: shop
        cluster.x-k8s.io/deployment-name: closing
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
  - lastTransitionTime: "2026-12-28T12:35:27Z"
    message: ""
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-28T12:35:19Z"
    message: ""
    observedGeneration: 1
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2026-12-28T12:35:19Z"
    message: ""
    observedGeneration: 1
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2026-12-28T12:35:19Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2026-12-28T12:35:24Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2026-12-28T12:35:27Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: MachinesReady
  - lastTransitionTime: "2026-12-28T12:35:19Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2026-12-28T12:35:28Z"
    message: 'Scheduled replicas: 0 (ScheduledPool closing). The grace period ends
      at 2026-12-28T13:36:00Z. Machine closing-jczpv-bmfqk is waiting for Pod default/job-0'
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: ReplicasScheduled
  - lastTransitionTime: "2026-12-28T12:35:18Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-28T12:35:19Z"
    message: ""
    observedGeneration: 1
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 2
      conditions:
      - lastTransitionTime: "2026-12-28T12:35:27Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-28T12:35:27Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2026-12-28T12:35:27Z"
        status: "True"
        type: MachineSetReady
      readyReplicas: 2
      unavailableReplicas: 0
      updatedReplicas: 2
  observedGeneration: 1
  phase: Running
  readyReplicas: 2
  replicas: 2
  selector: cluster.x-k8s.io/cluster-name=shop,cluster.x-k8s.io/deployment-name=closing
  upToDateReplicas: 2
  versions:
  - replicas: 2
    version: v1.36.3
