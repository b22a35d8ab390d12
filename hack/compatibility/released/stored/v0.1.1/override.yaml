apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduleOverride
metadata:
  creationTimestamp: "2026-12-27T21:15:50Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:by: {}
        f:reason: {}
        f:state: {}
        f:until: {}
    manager: _capture
    operation: Update
    time: "2026-12-27T21:15:50Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:ownerReferences:
          .: {}
          k:{"uid":"da01430e-f092-4c55-bc0f-5a21073b8005"}: {}
    manager: manager
    operation: Update
    time: "2026-12-27T21:15:52Z"
  name: office.scheduledmachine
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledMachine
    name: office
    uid: da01430e-f092-4c55-bc0f-5a21073b8005
  resourceVersion: "619"
  uid: 8fb7f6bf-37b6-41c2-8bdc-1f9c6a7afce3
spec:
  by: team-a
  reason: load test
  state: Started
  until: "2027-03-20T12:00:00Z"
