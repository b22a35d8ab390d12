apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  creationTimestamp: "2026-12-30T03:51:35Z"
  finalizers:
  - cluster.cluster.x-k8s.io
  generation: 2
  labels:
    env: dev
  name: shop
  namespace: default
  resourceVersion: "1334"
  uid: c2d1b6e9-5bf9-4ff4-9069-92f8516c0148
spec:
  controlPlaneEndpoint:
    host: 127.0.0.1
    port: 28757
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
  - lastTransitionTime: "2026-12-30T03:52:27Z"
    message: ""
    observedGeneration: 2
    reason: Available
    status: "True"
    type: Available
  - lastTransitionTime: "2026-12-30T03:51:41Z"
    message: ""
    observedGeneration: 2
    reason: ProbeSucceeded
    status: "True"
    type: RemoteConnectionProbe
  - lastTransitionTime: "2026-12-30T03:51:37Z"
    message: ""
    observedGeneration: 2
    reason: Ready
    status: "True"
    type: InfrastructureReady
  - lastTransitionTime: "2026-12-30T03:51:38Z"
    message: ""
    observedGeneration: 1
    reason: Initialized
    status: "True"
    type: ControlPlaneInitialized
  - lastTransitionTime: "2026-12-30T03:51:37Z"
    message: ""
    observedGeneration: 2
    reason: KubeconfigAvailable
    status: "True"
    type: ControlPlaneAvailable
  - lastTransitionTime: "2026-12-30T03:52:27Z"
    message: ""
    observedGeneration: 2
    reason: Available
    status: "True"
    type: WorkersAvailable
  - lastTransitionTime: "2026-12-30T03:51:40Z"
    message: ""
    observedGeneration: 2
    reason: NotRollingOut
    status: "False"
    type: RollingOut
  - lastTransitionTime: "2026-12-30T03:51:37Z"
    message: ""
    observedGeneration: 2
    reason: NotRemediating
    status: "False"
    type: Remediating
  - lastTransitionTime: "2026-12-30T03:52:22Z"
    message: '* MachineDeployment draining: Scaling down from 2 to 1 replicas'
    observedGeneration: 2
    reason: ScalingDown
    status: "True"
    type: ScalingDown
  - lastTransitionTime: "2026-12-30T03:52:19Z"
    message: ""
    observedGeneration: 2
    reason: NotScalingUp
    status: "False"
    type: ScalingUp
  - lastTransitionTime: "2026-12-30T03:51:37Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: ControlPlaneMachinesReady
  - lastTransitionTime: "2026-12-30T03:52:25Z"
    message: |-
      * Machine draining-hlsnn-56l6s:
        * Deleting: Machine deletion in progress, stage: DrainingNode
    observedGeneration: 2
    reason: NotReady
    status: "False"
    type: WorkerMachinesReady
  - lastTransitionTime: "2026-12-30T03:51:37Z"
    message: ""
    observedGeneration: 2
    reason: NoReplicas
    status: "True"
    type: ControlPlaneMachinesUpToDate
  - lastTransitionTime: "2026-12-30T03:52:04Z"
    message: ""
    observedGeneration: 2
    reason: UpToDate
    status: "True"
    type: WorkerMachinesUpToDate
  - lastTransitionTime: "2026-12-30T03:51:36Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  - lastTransitionTime: "2026-12-30T03:51:37Z"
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
      - lastTransitionTime: "2026-12-30T03:51:38Z"
        status: "True"
        type: Ready
      - lastTransitionTime: "2026-12-30T03:51:38Z"
        status: "True"
        type: ControlPlaneInitialized
      - lastTransitionTime: "2026-12-30T03:51:38Z"
        status: "True"
        type: ControlPlaneReady
      - lastTransitionTime: "2026-12-30T03:51:38Z"
        reason: Ready
        status: "True"
        type: InfrastructureReady
  initialization:
    controlPlaneInitialized: true
    infrastructureProvisioned: true
  observedGeneration: 2
  phase: Provisioned
  workers:
    availableReplicas: 9
    desiredReplicas: 9
    readyReplicas: 9
    replicas: 10
    upToDateReplicas: 10
    versions:
    - replicas: 10
      version: v1.36.3
