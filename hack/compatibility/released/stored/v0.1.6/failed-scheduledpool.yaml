apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  creationTimestamp: "2026-12-31T10:35:20Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:clusterName: {}
        f:inside:
          .: {}
          f:replicas: {}
        f:machineDeployment: {}
        f:nodeDrainTimeout: {}
        f:outside:
          .: {}
          f:replicas: {}
        f:schedule:
          .: {}
          f:enabled: {}
          f:timezone: {}
          f:windows: {}
    manager: operations.test
    operation: Update
    time: "2026-12-31T10:35:20Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions: {}
        f:desiredReplicas: {}
        f:inSchedule: {}
        f:knownHosts: {}
        f:lastMatchedCluster: {}
        f:nextActivation: {}
        f:nextChange: {}
        f:nextCleanup: {}
        f:nextSize: {}
        f:nextSizeTime: {}
        f:observedGeneration: {}
        f:poolStatuses: {}
        f:pools: {}
        f:readyNodes: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: 5spot-in-process-1
    operation: Update
    subresource: status
    time: "2026-12-31T10:35:34Z"
  name: lab
  namespace: default
  resourceVersion: "704"
  uid: fe36d4d8-9408-44bf-8856-cfdd602f3fe6
spec:
  clusterName: shop
  inside:
    replicas: 1
  machineDeployment: lab
  nodeDrainTimeout: 10m
  outside:
    replicas: 0
  schedule:
    enabled: true
    timezone: UTC
    windows:
    - days:
      - mon-sun
      end: "13:00"
      start: "06:00"
status:
  conditions:
  - lastTransitionTime: "2026-12-31T10:35:30Z"
    message: '0 of 0 Nodes are Ready. Inactive until Fri 2027-01-01 06:00 UTC: outside
      windows[0], mon-sun 06:00 to 13:00.'
    observedGeneration: 1
    reason: AtDesiredSize
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T10:35:30Z"
    message: 'Inactive until Fri 2027-01-01 06:00 UTC: outside windows[0], mon-sun
      06:00 to 13:00.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "False"
    type: ScheduleActive
  - lastTransitionTime: "2026-12-31T10:35:21Z"
    message: ""
    observedGeneration: 1
    reason: NotPaused
    status: "False"
    type: Paused
  desiredReplicas: 0
  inSchedule: false
  knownHosts:
  - nodeName: pc-0077
    pool: MachineDeployment/lab
    providerID: host://default/lab-5vcw7-xpzz9
  lastMatchedCluster: shop
  nextActivation: "2027-01-01T06:00:00Z"
  nextChange: "2027-01-01T06:00:00Z"
  nextCleanup: "2027-01-01T13:00:00Z"
  nextSize: "1"
  nextSizeTime: "2027-01-01T06:00:00Z"
  observedGeneration: 1
  poolStatuses:
  - bookedSize: "1"
    clusterName: shop
    kind: MachineDeployment
    lastFailedWindow:
      message: '0 of 1 Nodes are Ready: Machine lab-5vcw7-xpzz9: NodeHealthy: Node.Ready:
        the simulated machine is not ready'
      reason: NodeMissing
      time: "2026-12-31T10:35:21Z"
    name: lab
    nextChange: "2027-01-01T06:00:00Z"
    nextSize: "1"
    nextSizeTime: "2027-01-01T06:00:00Z"
    ready: "True"
    readyNodes: 0
    reason: AtDesiredSize
    size: "0"
    verdict:
      message: 'The last window failed at 2026-12-31T10:35:21Z: 0 of 1 Nodes are Ready:
        Machine lab-5vcw7-xpzz9: NodeHealthy: Node.Ready: the simulated machine is
        not ready'
      reason: LastWindowFailed
      severity: Warning
    wantedNodes: 0
  pools: 1
  readyNodes: 0
  verdict:
    basis: 84fec1e7
    message: 'MachineDeployment lab: The last window failed at 2026-12-31T10:35:21Z:
      0 of 1 Nodes are Ready: Machine lab-5vcw7-xpzz9: NodeHealthy: Node.Ready: the
      simulated machine is not ready'
    reason: LastWindowFailed
    severity: Warning
