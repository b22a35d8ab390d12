apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  creationTimestamp: "2027-01-03T04:23:08Z"
  finalizers:
  - cluster.cluster.x-k8s.io
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: from-class
    topology.cluster.x-k8s.io/owned: ""
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:controlPlaneEndpoint:
          .: {}
          f:host: {}
          f:port: {}
        f:topology:
          .: {}
          f:classRef:
            .: {}
            f:name: {}
          f:variables:
            .: {}
            k:{"name":"nodeTaints"}:
              .: {}
              f:name: {}
              f:value: {}
          f:version: {}
          f:workers:
            .: {}
            f:machineDeployments:
              .: {}
              k:{"name":"batch"}:
                .: {}
                f:class: {}
                f:metadata:
                  .: {}
                  f:labels:
                    .: {}
                    f:node.cluster.x-k8s.io/pool: {}
                f:name: {}
                f:replicas: {}
                f:taints:
                  .: {}
                  k:{"effect":"NoSchedule","key":"tenant"}:
                    .: {}
                    f:effect: {}
                    f:key: {}
                    f:propagation: {}
                    f:value: {}
                f:variables:
                  .: {}
                  f:overrides:
                    .: {}
                    k:{"name":"nodeTaints"}:
                      .: {}
                      f:name: {}
                      f:value: {}
    manager: operations.test
    operation: Update
    time: "2027-01-03T04:23:07Z"
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"cluster.cluster.x-k8s.io": {}
        f:labels:
          .: {}
          f:cluster.x-k8s.io/cluster-name: {}
          f:topology.cluster.x-k8s.io/owned: {}
      f:spec:
        f:controlPlaneRef:
          .: {}
          f:apiGroup: {}
          f:kind: {}
          f:name: {}
        f:infrastructureRef:
          .: {}
          f:apiGroup: {}
          f:kind: {}
          f:name: {}
    manager: capi-core
    operation: Update
    time: "2027-01-03T04:23:09Z"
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
          k:{"type":"ControlPlaneAvailable"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ControlPlaneInitialized"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ControlPlaneMachinesReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"ControlPlaneMachinesUpToDate"}:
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
          k:{"type":"InfrastructureReady"}:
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
          k:{"type":"RemoteConnectionProbe"}:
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
          k:{"type":"TopologyReconciled"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"WorkerMachinesReady"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"WorkerMachinesUpToDate"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"WorkersAvailable"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:controlPlane:
          .: {}
          f:versions: {}
        f:deprecated:
          .: {}
          f:v1beta1:
            .: {}
            f:conditions: {}
        f:initialization:
          .: {}
          f:controlPlaneInitialized: {}
          f:infrastructureProvisioned: {}
        f:observedGeneration: {}
        f:phase: {}
        f:workers:
          .: {}
          f:availableReplicas: {}
          f:desiredReplicas: {}
          f:readyReplicas: {}
          f:replicas: {}
          f:versions: {}
    manager: capi-core
    operation: Update
    subresource: status
    time: "2027-01-03T04:23:14Z"
  name: from-class
  namespace: default
  resourceVersion: "717"
  uid: 7a829ac3-0217-4039-ac4e-59ecdb895bd7
spec:
  controlPlaneEndpoint:
    host: 127.0.0.1
    port: 19107
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: HostControlPlane
    name: from-class-z6d6q
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostCluster
    name: from-class-h747j
  topology:
    classRef:
      name: tainted
    variables:
    - name: nodeTaints
      value:
      - effect: NoExecute
        key: general
    version: v1.36.3
    workers:
      machineDeployments:
      - class: worker
        metadata:
          labels:
            node.cluster.x-k8s.io/pool: batch
        name: batch
        replicas: 0
        taints:
        - effect: NoSchedule
          key: tenant
          propagation: Always
          value: a
        variables:
          overrides:
          - name: nodeTaints
            value:
            - effect: NoExecute
              key: batch
status:
  conditions:
  - lastTransitionTime: "2027-01-03T04:23:14Z"
    message: |-
      * WorkersAvailable:
        * MachineDeployment from-class-batch-v8x8r: Waiting for status.availableReplicas set
    observedGeneration: 2
    reason: AvailableUnknown
    status: Unknown
    type: Available
  - lastTransitionTime: "2027-01-03T04:23:14Z"
    message: ""
    observedGeneration: 2
    reason: ProbeSucceeded
    status: "True"
    type: RemoteConnectionProbe
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: ""
    observedGeneration: 2
    reason: Ready
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2027-01-03T04:23:12Z"
    message: ""
    observedGeneration: 2
    reason: Initialized
    status: "True"
    type: ControlPlaneInitialized
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: ""
    observedGeneration: 2
    reason: KubeconfigAvailable
    status: "True"
    type: ControlPlaneAvailable
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: '* MachineDeployment from-class-batch-v8x8r: Waiting for status.availableReplicas
      set'
    observedGeneration: 2
    reason: AvailableUnknown
    status: Unknown
    type: WorkersAvailable
  - lastTransitionTime: "2027-01-03T04:23:09Z"
    message: ""
    observedGeneration: 2
    reason: ReconcileSucceeded
    status: "True"
    type: TopologyReconciled
  - lastTransitionTime: "2027-01-03T04:23:13Z"
    message: ""
    observedGeneration: 2
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: ""
    observedGeneration: 2
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2027-01-03T04:23:13Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingDown
    status: "False"
    type: ScalingDown
  - lastTransitionTime: "2027-01-03T04:23:13Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: ControlPlaneMachinesReady
  - lastTransitionTime: "2027-01-03T04:23:14Z"
    message: ""
    observedGeneration: 2
    reason: Ready
    status: "True"
    type: WorkerMachinesReady
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: ControlPlaneMachinesUpToDate
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: WorkerMachinesUpToDate
  - lastTransitionTime: "2027-01-03T04:23:09Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2027-01-03T04:23:11Z"
    message: ""
    observedGeneration: 2
    reason: NotDeleting
    status: "False"
    type: Deleting
  controlPlane:
    versions:
    - version: v1.36.3
  deprecated:
    v1beta1:
      conditions:
      - lastTransitionTime: "2027-01-03T04:23:12Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2027-01-03T04:23:12Z"
        status: "True"
        type: ControlPlaneInitialized
      - lastTransitionTime: "2027-01-03T04:23:12Z"
        status: "True"
        type: ControlPlaneReady
      - lastTransitionTime: "2027-01-03T04:23:12Z"
        reason: Ready
        status: "True"
        type: InfrastructureReady
      - lastTransitionTime: "2027-01-03T04:23:09Z"
        status: "True"
        type: TopologyReconciled
  initialization:
    controlPlaneInitialized: true
    infrastructureProvisioned: true
  observedGeneration: 2
  phase: Provisioned
  workers:
    availableReplicas: 1
    desiredReplicas: 1
    readyReplicas: 1
    replicas: 1
    versions:
    - replicas: 1
      version: v1.36.3
