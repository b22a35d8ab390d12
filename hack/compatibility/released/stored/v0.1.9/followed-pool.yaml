apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    5spot.finos.org/autoscaler-taints: batch:NoExecute
    capacity.cluster-autoscaler.kubernetes.io/taints: batch:NoExecute
    machinedeployment.clusters.x-k8s.io/revision: "1"
  creationTimestamp: "2027-01-02T10:57:52Z"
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
    time: "2027-01-02T10:57:52Z"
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
    time: "2027-01-02T10:57:52Z"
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
          k:{"uid":"70595c90-ef65-4db5-a8c7-15deab16d73f"}: {}
    manager: capi-core
    operation: Update
    time: "2027-01-02T10:57:55Z"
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
    time: "2027-01-02T10:57:55Z"
  name: from-class-batch-kxc4t
  namespace: default
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: from-class
    uid: 70595c90-ef65-4db5-a8c7-15deab16d73f
  resourceVersion: "693"
  uid: f53465fc-5cd7-4f04-b324-e0ff526e7b60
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
          name: from-class-batch-8229h
      clusterName: from-class
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HostMachineTemplate
        name: from-class-batch-dlv62
      taints:
      - effect: NoSchedule
        key: tenant
        propagation: Always
        value: a
      version: v1.36.3
status:
  conditions:
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: Waiting for status.availableReplicas set
    observedGeneration: 1
    reason: WaitingForAvailableReplicasSet
    status: Unknown
    type: Available
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 1
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 1
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 1
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 1
    reason: NoReplicas
    status: "True"
    type: MachinesReady
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 1
    reason: NoReplicas
    status: "True"
    type: MachinesUpToDate
  - lastTransitionTime: "2027-01-02T10:57:54Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-02T10:57:55Z"
    message: ""
    observedGeneration: 1
    reason: NotDeleting
    status: "False"
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 0
      conditions:
      - lastTransitionTime: "2027-01-02T10:57:55Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-02T10:57:55Z"
        status: "True"
        type: Available
      - lastTransitionTime: "2027-01-02T10:57:55Z"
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
