apiVersion: 5spot.finos.org/v1alpha1
kind: Booking
metadata:
  annotations:
    5spot.finos.org/parent: e901ddfb-805e-4923-abde-31a4b71fa3bd/8484ce95-4145-4a7a-8cb7-42e1241b0fc2
  creationTimestamp: "2026-12-30T20:54:58Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/parent: {}
    manager: manager
    operation: Update
    time: "2026-12-30T20:54:58Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          .: {}
          k:{"type":"Ready"}:
            .: {}
            f:lastTransitionTime: {}
            f:message: {}
            f:observedGeneration: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-30T20:54:58Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:by: {}
        f:clusterName: {}
        f:from: {}
        f:until: {}
    manager: operations.test
    operation: Update
    time: "2026-12-30T20:54:58Z"
  name: upcoming
  namespace: default
  resourceVersion: "864"
  uid: e901ddfb-805e-4923-abde-31a4b71fa3bd
spec:
  by: anna
  clusterName: shop
  from: "2027-01-02T20:54:58Z"
  until: "2027-01-02T21:54:58Z"
status:
  conditions:
  - lastTransitionTime: "2026-12-30T20:54:58Z"
    message: The Booking starts at 2027-01-02T20:54:58Z for MachineDeployment asleep,
      MachineDeployment awake
    observedGeneration: 1
    reason: Upcoming
    status: "False"
    type: Ready
  observedGeneration: 1
  verdict:
    basis: 8da5136d
    message: The Booking starts at 2027-01-02T20:54:58Z for MachineDeployment asleep,
      MachineDeployment awake
    reason: Upcoming
    severity: OK
