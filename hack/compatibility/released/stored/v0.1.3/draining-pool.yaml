apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/scale-down: 1 since 2026-12-29T06:37:55Z
    5spot.finos.org/scheduled-replicas: "1"
    5spot.finos.org/schedules: '{"schedules":[{"name":"draining","revision":"brsrcbb9yj55","drainTimeout":"10m0s"}],"overrides":[{"id":"1yl1kdnj4kmuo","until":1798547971}],"precedence":2,"next":{"at":"2026-12-30T01:00:00Z","min":2,"max":2}}'
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2026-12-29T06:37:48Z"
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
    time: "2026-12-29T06:39:31Z"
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
    manager: machine-ops.test
    operation: Update
    time: "2026-12-29T06:37:48Z"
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
          k:{"uid":"74264211-03a6-43c7-a300-d9006af78c1c"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-29T06:37:51Z"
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
    time: "2026-12-29T06:39:31Z"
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
    time: "2026-12-29T06:39:35Z"
  name: draining
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: 74264211-03a6-43c7-a300-d9006af78c1c
  resourceVersion: "1258"
  uid: 4f226bee-7e66-4e43-b9ed-65d8f1cf4e52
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
      cluster.x-k8s.io/deployment-name: draining
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: shop
        cluster.x-k8s.io/deployment-name: draining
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
  - lastTransitionTime: "2026-12-29T06:38:28Z"
    message: ""
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T06:37:50Z"
    message: ""
    observedGeneration: 2
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2026-12-29T06:37:50Z"
    message: ""
    observedGeneration: 2
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2026-12-29T06:39:31Z"
    message: Scaling down from 2 to 1 replicas
    observedGeneration: 2
    reason: ScalingDown
    status: "True"
    type: ScalingDown
  - lastTransitionTime: "2026-12-29T06:38:18Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2026-12-29T06:39:35Z"
    message: |-
      * Machine draining-xh24q-6srng:
        * Deleting: Machine deletion in progress, stage: DrainingNode
    observedGeneration: 2
    reason: NotReady
    status: "False"
    type: MachinesReady
  - lastTransitionTime: "2026-12-29T06:38:07Z"
    message: ""
    observedGeneration: 2
    reason: UpToDate
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2026-12-29T06:37:57Z"
    message: 'Scheduled replicas: 1 (ScheduledPool draining). Inactive until Wed 2026-12-30
      01:00 UTC: stopped by anna until Tue 2026-12-29 12:39:31 UTC.'
    observedGeneration: 2
    reason: OverriddenOff
    status: "True"
    type: ReplicasScheduled
  - lastTransitionTime: "2026-12-29T06:37:49Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-29T06:37:50Z"
    message: ""
    observedGeneration: 2
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 2
      conditions:
      - lastTransitionTime: "2026-12-29T06:38:28Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-29T06:38:28Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2026-12-29T06:39:33Z"
        message: Scaling down MachineSet to 1 replicas (actual 2)
        reason: ScalingDown
        severity: Warning
        status: "False"
        type: MachineSetReady
      readyReplicas: 2
      unavailableReplicas: 0
      updatedReplicas: 2
  observedGeneration: 2
  phase: ScalingDown
  readyReplicas: 1
  replicas: 2
  selector: cluster.x-k8s.io/cluster-name=shop,cluster.x-k8s.io/deployment-name=draining
  upToDateReplicas: 2
  versions:
  - replicas: 2
    version: v1.36.3
