apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/autoscaler-taints: batch:NoExecute
    capacity.cluster-autoscaler.kubernetes.io/taints: batch:NoExecute
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2027-01-03T04:23:09Z"
  finalizers:
  - machinedeployment.topology.cluster.x-k8s.io
  - cluster.x-k8s.io/machinedeployment
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: from-class
    node.cluster.x-k8s.io/pool: batch
    topology.cluster.x-k8s.io/deployment-name: batch
    topology.cluster.x-k8s.io/owned: ""
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:labels:
          f:cluster.x-k8s.io/cluster-name: {}
          f:node.cluster.x-k8s.io/pool: {}
          f:topology.cluster.x-k8s.io/deployment-name: {}
          f:topology.cluster.x-k8s.io/owned: {}
      f:spec:
        f:clusterName: {}
        f:replicas: {}
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:cluster.x-k8s.io/cluster-name: {}
              f:node.cluster.x-k8s.io/pool: {}
              f:topology.cluster.x-k8s.io/deployment-name: {}
              f:topology.cluster.x-k8s.io/owned: {}
          f:spec:
            f:bootstrap:
              f:configRef:
                f:apiGroup: {}
                f:kind: {}
                f:name: {}
            f:clusterName: {}
            f:infrastructureRef:
              f:apiGroup: {}
              f:kind: {}
              f:name: {}
            f:taints:
              k:{"effect":"NoSchedule","key":"tenant"}:
                .: {}
                f:effect: {}
                f:key: {}
                f:propagation: {}
                f:value: {}
            f:version: {}
    manager: capi-topology
    operation: Apply
    time: "2027-01-03T04:23:09Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/autoscaler-taints: {}
          f:capacity.cluster-autoscaler.kubernetes.io/taints: {}
    manager: 5spot-controller
    operation: Update
    time: "2027-01-03T04:23:09Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:machinedeployment.clusters.x-k8s.io/revision: {}
        f:finalizers:
          .: {}
          v:"cluster.x-k8s.io/machinedeployment": {}
          v:"machinedeployment.topology.cluster.x-k8s.io": {}
        f:ownerReferences:
          .: {}
          k:{"uid":"7a829ac3-0217-4039-ac4e-59ecdb895bd7"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-03T04:23:12Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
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
        f:selector: {}
    manager: capi-core
    operation: Update
    subresource: status
    time: "2027-01-03T04:23:12Z"
  name: from-class-batch-v8x8r
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: from-class
    uid: 7a829ac3-0217-4039-ac4e-59ecdb895bd7
  resourceVersion: "693"
  uid: 25c06247-66b3-4258-928b-e7e35444472d
spec:
  clusterName: from-class
  replicas: 0
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: from-class
      topology.cluster.x-k8s.io/deployment-name: batch
      topology.cluster.x-k8s.io/owned: ""
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: from-class
        node.cluster.x-k8s.io/pool: batch
        topology.cluster.x-k8s.io/deployment-name: batch
        topology.cluster.x-k8s.io/owned: ""
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: HostConfigTemplate
          name: from-class-batch-cxhrw
      clusterName: from-class
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HostMachineTemplate
        name: from-class-batch-pt5mt
      taints:
      - effect: NoSchedule
        key: tenant
        propagation: Always
        value: a
      version: v1.36.3
status:
  conditions:
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: Waiting for status.availableReplicas set
    observedGeneration: 1
    reason: WaitingForAvailableReplicasSet
    status: Unknown
    type: Available
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 1
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 1
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 1
    reason: NoReplicas
    status: "True"
    type: MachinesReady
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 1
    reason: NoReplicas
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 1
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 0
      conditions:
      - lastTransitionTime: "2027-01-03T04:23:12Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-03T04:23:12Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2027-01-03T04:23:12Z"
        reason: WaitingForMachineSet
        severity: Info
        status: "False"
        type: MachineSetReady
      readyReplicas: 0
      unavailableReplicas: 0
      updatedReplicas: 0
  observedGeneration: 1
  phase: Running
  selector: cluster.x-k8s.io/cluster-name=from-class,topology.cluster.x-k8s.io/deployment-name=batch,topology.cluster.x-k8s.io/owned=
