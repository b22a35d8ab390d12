apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduleOverride
metadata:
  annotations:
    5spot.finos.org/parent: 4ac0cda2-4f93-49e3-9605-0f001b225dfb/f72a34e4-fe87-40f2-98b6-f00e291bedf7
  creationTimestamp: "2027-01-10T07:48:51Z"
  generation: 1
  managedFields:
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
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/parent: {}
    manager: manager
    operation: Update
    time: "2027-01-10T07:48:52Z"
  name: batch.scheduledpool
  namespace: default
  resourceVersion: "1050"
  uid: 4ac0cda2-4f93-49e3-9605-0f001b225dfb
spec:
  by: anna
  state: Stopped
  until: "2027-01-10T19:48:51Z"
