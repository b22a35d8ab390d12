apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachine
metadata:
  annotations:
    5spot.finos.org/source-hash: 90eca6c90fdbbed2
  creationTimestamp: "2026-12-31T11:04:45Z"
  finalizers:
  - infrastructure.cluster.x-k8s.io/hostmachine
  generation: 2
  labels:
    5spot.finos.org/scheduled-machine: worker
    cluster.x-k8s.io/cluster-name: prod
  managedFields:
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/source-hash: {}
        f:labels:
          .: {}
          f:5spot.finos.org/scheduled-machine: {}
          f:cluster.x-k8s.io/cluster-name: {}
        f:ownerReferences:
          .: {}
          k:{"uid":"bc5a8ebb-0f83-4982-b86d-d057ce82dd6f"}: {}
      f:spec: {}
    manager: 5spot-controller
    operation: Update
    time: "2026-12-31T11:04:45Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          k:{"uid":"f34dd58b-4570-4b6b-9baa-c4d53ddfa218"}: {}
    manager: capi-core
    operation: Update
    time: "2026-12-31T11:04:47Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers:
          .: {}
          v:"infrastructure.cluster.x-k8s.io/hostmachine": {}
      f:spec:
        f:providerID: {}
    manager: host-provider
    operation: Update
    time: "2026-12-31T11:04:48Z"
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        .: {}
        f:addresses: {}
        f:conditions:
          .: {}
          k:{"type":"Paused"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Ready"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:initialization:
          .: {}
          f:provisioned: {}
        f:startTime: {}
    manager: host-provider
    operation: Update
    subresource: status
    time: "2026-12-31T11:04:48Z"
  name: worker
  namespace: team
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: worker
    uid: bc5a8ebb-0f83-4982-b86d-d057ce82dd6f
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: Machine
    name: worker
    uid: f34dd58b-4570-4b6b-9baa-c4d53ddfa218
  resourceVersion: "745"
  uid: 91a6708d-e9c8-42a6-954f-fce970666e3d
spec:
  providerID: host://team/worker
status:
  addresses:
  - address: worker
    type: Hostname
  conditions:
  - lastTransitionTime: "2026-12-31T11:04:48Z"
    message: ""
    observedGeneration: 2
    reason: Provisioned
    status: "True"
    type: Ready
  - lastTransitionTime: "2026-12-31T11:04:48Z"
    message: ""
    observedGeneration: 2
    reason: NotPaused
    status: "False"
    type: Paused
  initialization:
    provisioned: true
  startTime: "2026-12-31T11:04:48.155369Z"
