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
          k:{"uid":"1ba94c8e-bce0-4ea4-8886-91dd09e5fd50"}: {}
    manager: manager
    operation: Update
    time: "2026-12-27T21:15:52Z"
  name: office-hours.sharedschedule
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: SharedSchedule
    name: office-hours
    uid: 1ba94c8e-bce0-4ea4-8886-91dd09e5fd50
  resourceVersion: "610"
  uid: ddf53a69-de5f-43ba-8145-b9465bd42db0
spec:
  by: team-a
  reason: office move
  state: Stopped
  until: "2027-03-23T12:00:00Z"
