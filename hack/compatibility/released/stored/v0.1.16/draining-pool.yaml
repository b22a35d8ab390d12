apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/autoscaler-taints: team=ci:NoSchedule
    5spot.finos.org/grace-period: 1 since 2027-01-08T15:48:40Z
    5spot.finos.org/initial-taints: '{"since":"2027-01-08T15:48:16Z","taints":[{"key":"team","value":"ci","effect":"NoSchedule"}]}'
    5spot.finos.org/pool-taints: '{"taints":[{"key":"team","value":"ci","effect":"NoSchedule"}],"from":["office"]}'
    5spot.finos.org/scheduled-replicas: 0 since 2000-01-02T00:00:00Z
    5spot.finos.org/schedules: '{"pool":"office","schedules":[{"name":"office","revision":"1q1brbgslcbby","drainTimeout":"1h0m0s","asked":1}],"precedence":2,"surplus":[{"remaining":0,"start":"2027-01-08T15:48:40Z"}],"managerDrains":true}'
    capacity.cluster-autoscaler.kubernetes.io/taints: team=ci:NoSchedule
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2027-01-08T15:48:15Z"
  finalizers:
  - cluster.x-k8s.io/machinedeployment
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: imported
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/grace-period: {}
          f:5spot.finos.org/scheduled-replicas: {}
          f:5spot.finos.org/schedules: {}
      f:spec:
        f:replicas: {}
    manager: 5spot-pools
    operation: Apply
    time: "2027-01-08T15:48:40Z"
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
    manager: newnodes.test
    operation: Update
    time: "2027-01-08T15:48:15Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:5spot.finos.org/autoscaler-taints: {}
          f:5spot.finos.org/initial-taints: {}
          f:5spot.finos.org/pool-taints: {}
          f:capacity.cluster-autoscaler.kubernetes.io/taints: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-08T15:48:16Z"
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
          k:{"uid":"41d99332-893a-4493-9966-1f5ca07ece1a"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-08T15:48:17Z"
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
    time: "2027-01-08T15:48:24Z"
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
    time: "2027-01-08T15:48:40Z"
  name: office
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: imported
    uid: 41d99332-893a-4493-9966-1f5ca07ece1a
  resourceVersion: "804"
  uid: 264e6b66-c591-4523-8543-c2191f7fbc26
spec:
  clusterName: imported
  replicas: 1
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: imported
      cluster.x-k8s.io/deployment-name: office
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: imported
        cluster.x-k8s.io/deployment-name: office
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: HostConfigTemplate
          name: office
      clusterName: imported
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HostMachineTemplate
        name: office
      version: v1.36.3
status:
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-08T15:48:20Z"
    message: 0 available replicas, at least 1 required (spec.strategy.rollout.maxUnavailable
      is 0, spec.replicas is 1)
    observedGeneration: 2
    reason: NotAvailable
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-08T15:48:17Z"
    message: ""
    observedGeneration: 2
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2027-01-08T15:48:17Z"
    message: ""
    observedGeneration: 2
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2027-01-08T15:48:17Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2027-01-08T15:48:21Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2027-01-08T15:48:23Z"
    message: |-
      * Machine office-vbwtj-gm7v6:
        * NodeHealthy: Waiting for Cluster control plane to be initialized
    observedGeneration: 2
    reason: ReadyUnknown
    status: Unknown
    type: MachinesReady
  - lastTransitionTime: "2027-01-08T15:48:17Z"
    message: ""
    observedGeneration: 2
    reason: UpToDate
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2027-01-08T15:48:16Z"
    message: |-
      Scheduled replicas: 0 (ScheduledPool office). The manager is draining the surplus Nodes. Machine office-vbwtj-gm7v6: Drain not completed yet (started at 2027-01-08T15:48:40Z):
      * Pod spec-1/database-54458b98cf-g2jb5: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database needs 1 healthy pods and has 1 currently
    observedGeneration: 2
    reason: GracePeriod
    status: "True"
    type: ReplicasScheduled
  - lastTransitionTime: "2027-01-08T15:48:16Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-08T15:48:17Z"
    message: ""
    observedGeneration: 2
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 1
      conditions:
      - lastTransitionTime: "2027-01-08T15:48:24Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-08T15:48:24Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2027-01-08T15:48:24Z"
        status: "True"
        type: MachineSetReady
      readyReplicas: 1
      unavailableReplicas: 0
      updatedReplicas: 1
  observedGeneration: 2
  phase: Running
  readyReplicas: 0
  replicas: 1
  selector: cluster.x-k8s.io/cluster-name=imported,cluster.x-k8s.io/deployment-name=office
  upToDateReplicas: 1
  versions:
  - replicas: 1
    version: v1.36.3
