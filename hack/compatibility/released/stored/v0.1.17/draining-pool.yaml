apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/autoscaler-taints: gpu=true:NoSchedule,team=ci:NoSchedule
    5spot.finos.org/grace-period: 1 since 2027-01-09T17:45:16Z
    5spot.finos.org/initial-taints: '{"since":"2027-01-09T17:45:09Z","taints":[{"key":"gpu","value":"true","effect":"NoSchedule"},{"key":"team","value":"ci","effect":"NoSchedule"}],"earlier":[{"key":"team","value":"ci","effect":"NoSchedule","since":"2027-01-09T17:45:06Z"}]}'
    5spot.finos.org/pool-taints: '{"taints":[{"key":"gpu","value":"true","effect":"NoSchedule"},{"key":"team","value":"ci","effect":"NoSchedule"}],"from":["office"]}'
    5spot.finos.org/saved-replicas: "1"
    5spot.finos.org/scheduled-replicas: 0 since 2000-01-02T00:00:00Z
    5spot.finos.org/schedules: '{"pool":"office","schedules":[{"name":"office","revision":"wtr63s1n7jcl","drainTimeout":"10h0m0s","asked":1}],"precedence":2,"surplus":[{"remaining":0,"start":"2027-01-09T17:45:16Z"}],"managerDrains":true}'
    capacity.cluster-autoscaler.kubernetes.io/taints: gpu=true:NoSchedule,team=ci:NoSchedule
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2027-01-09T17:44:58Z"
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
          f:5spot.finos.org/saved-replicas: {}
          f:5spot.finos.org/scheduled-replicas: {}
          f:5spot.finos.org/schedules: {}
      f:spec:
        f:replicas: {}
    manager: 5spot-pools
    operation: Apply
    time: "2027-01-09T17:45:16Z"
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
    time: "2027-01-09T17:44:58Z"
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
          k:{"uid":"56cf7ba9-8b84-43dc-9cca-fb25771bb99a"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-09T17:45:00Z"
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
    time: "2027-01-09T17:45:07Z"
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
    time: "2027-01-09T17:45:09Z"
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
    time: "2027-01-09T17:45:17Z"
  name: office
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: 56cf7ba9-8b84-43dc-9cca-fb25771bb99a
  resourceVersion: "798"
  uid: 0290d7c3-2b99-41b3-af81-e8be5ccc2150
spec:
  clusterName: shop
  replicas: 1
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
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-09T17:45:07Z"
    message: ""
    observedGeneration: 1
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-09T17:45:00Z"
    message: ""
    observedGeneration: 1
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2027-01-09T17:45:00Z"
    message: ""
    observedGeneration: 1
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2027-01-09T17:45:00Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2027-01-09T17:45:04Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2027-01-09T17:45:06Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: MachinesReady
  - lastTransitionTime: "2027-01-09T17:45:00Z"
    message: ""
    observedGeneration: 1
    reason: UpToDate
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: |-
      Scheduled replicas: 0 (ScheduledPool office). The manager is draining the surplus Nodes (office-t4jff-whw95). Machine office-t4jff-whw95: Drain not completed yet (started at 2027-01-09T17:45:16Z):
      * Pod default/database-office-t4jff-whw95: cannot evict pod as it would violate the pod's disruption budget. The disruption budget database-office-t4jff-whw95 needs 1 healthy pods and has 1 currently
    observedGeneration: 1
    reason: GracePeriod
    status: "True"
    type: ReplicasScheduled
  - lastTransitionTime: "2027-01-09T17:44:59Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-09T17:45:00Z"
    message: ""
    observedGeneration: 1
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 1
      conditions:
      - lastTransitionTime: "2027-01-09T17:45:07Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-09T17:45:07Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2027-01-09T17:45:07Z"
        status: "True"
        type: MachineSetReady
      readyReplicas: 1
      unavailableReplicas: 0
      updatedReplicas: 1
  observedGeneration: 1
  phase: Running
  readyReplicas: 1
  replicas: 1
  selector: cluster.x-k8s.io/cluster-name=shop,cluster.x-k8s.io/deployment-name=office
  upToDateReplicas: 1
  versions:
  - replicas: 1
    version: v1.36.3
