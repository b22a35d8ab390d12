apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduleOverride
metadata:
  annotations:
    5spot.finos.org/parent: d12e355b-9df7-4aa6-b69e-c5f7b3a74554/df555040-1942-4a3f-9c44-49adc92d3b53
  creationTimestamp: "2027-01-10T07:48:51Z"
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
    time: "2027-01-10T07:48:51Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:by: {}
        f:state: {}
        f:until: {}
    manager: operations.test
    operation: Update
    time: "2027-01-10T07:48:51Z"
  name: office.scheduledpool
  namespace: default
  resourceVersion: "1034"
  uid: d12e355b-9df7-4aa6-b69e-c5f7b3a74554
spec:
  by: anna
  state: Stopped
  until: "2027-01-10T19:48:51Z"
