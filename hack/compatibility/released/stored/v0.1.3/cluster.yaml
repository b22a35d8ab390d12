apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  creationTimestamp: "2026-12-29T06:37:42Z"
  finalizers:
  - cluster.cluster.x-k8s.io
  generation: 2
  name: shop
  namespace: default
  resourceVersion: "1262"
  uid: 74264211-03a6-43c7-a300-d9006af78c1c
spec:
  controlPlaneEndpoint:
    host: 127.0.0.1
    port: 27300
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: HostControlPlane
    name: shop
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HostCluster
    name: shop
status:
  conditions:
  - lastTransitionTime: "2026-12-29T06:38:29Z"
    message: ""
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-29T06:37:49Z"
    message: ""
    observedGeneration: 2
    reason: ProbeSucceeded
    status: "True"
    type: RemoteConnectionProbe
  - lastTransitionTime: "2026-12-29T06:37:44Z"
    message: ""
    observedGeneration: 2
    reason: Ready
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-29T06:37:46Z"
    message: ""
    observedGeneration: 1
    reason: Initialized
    status: "True"
    type: ControlPlaneInitialized
  - lastTransitionTime: "2026-12-29T06:37:45Z"
    message: ""
    observedGeneration: 2
    reason: KubeconfigAvailable
    status: "True"
    type: ControlPlaneAvailable
  - lastTransitionTime: "2026-12-29T06:38:29Z"
    message: ""
    observedGeneration: 2
    reason: Available
    status: "True"
    type: WorkersAvailable
  - lastTransitionTime: "2026-12-29T06:37:52Z"
    message: ""
    observedGeneration: 2
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2026-12-29T06:37:45Z"
    message: ""
    observedGeneration: 2
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2026-12-29T06:39:32Z"
    message: '* MachineDeployment draining: Scaling down from 2 to 1 replicas'
    observedGeneration: 2
    reason: ScalingDown
    status: "True"
    type: ScalingDown
  - lastTransitionTime: "2026-12-29T06:38:23Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2026-12-29T06:37:45Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: ControlPlaneMachinesReady
  - lastTransitionTime: "2026-12-29T06:37:55Z"
    message: |-
      * Machine day-shift:
        * InfrastructureReady: RemoteMachine status.initialization.provisioned is false
        * NodeHealthy: Waiting for RemoteMachine to report spec.providerID
      * Machine draining-xh24q-6srng:
        * Deleting: Machine deletion in progress, stage: DrainingNode
    observedGeneration: 2
    reason: NotReady
    status: "False"
    type: WorkerMachinesReady
  - lastTransitionTime: "2026-12-29T06:37:45Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: ControlPlaneMachinesUpToDate
  - lastTransitionTime: "2026-12-29T06:38:20Z"
    message: ""
    observedGeneration: 2
    reason: UpToDate
    status: "True"
    type: WorkerMachinesUpToDate
  - lastTransitionTime: "2026-12-29T06:37:43Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-29T06:37:45Z"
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
      - lastTransitionTime: "2026-12-29T06:37:46Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-29T06:37:46Z"
        status: "True"
        type: ControlPlaneInitialized
      - lastTransitionTime: "2026-12-29T06:37:46Z"
        status: "True"
        type: ControlPlaneReady
      - lastTransitionTime: "2026-12-29T06:37:46Z"
        reason: Ready
        status: "True"
        type: InfrastructureReady
  initialization:
    controlPlaneInitialized: true
    infrastructureProvisioned: true
  observedGeneration: 2
  phase: Provisioned
  workers:
    availableReplicas: 6
    desiredReplicas: 7
    readyReplicas: 6
    replicas: 8
    upToDateReplicas: 8
    versions:
    - replicas: 8
      version: v1.36.3
