apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduleOverride
metadata:
  annotations:
    5spot.finos.org/parent: 292d6f09-cdbd-48c7-941f-bb1ea7c3a01d/ea959a9c-2ff3-41de-bf98-30e3c2032995
  creationTimestamp: "2027-01-10T07:48:51Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:by: {}
        f:endsWithDrain: {}
        f:nodeDrainTimeout: {}
        f:state: {}
        f:until: {}
    manager: operations.test
    operation: Update
    time: "2027-01-10T07:48:51Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/parent: {}
    manager: manager
    operation: Update
    time: "2027-01-10T07:48:54Z"
  name: lent.scheduledmachine
  namespace: default
  resourceVersion: "1088"
  uid: 292d6f09-cdbd-48c7-941f-bb1ea7c3a01d
spec:
  by: anna
  endsWithDrain: true
  nodeDrainTimeout: 2h
  state: Stopped
  until: "2027-01-10T19:48:51Z"
