apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduleOverride
metadata:
  annotations:
    5spot.finos.org/parent: 56c21bfb-f01d-42b0-95d0-059a1987c435/2f0c672b-febb-4a36-9171-170e80b42906
  creationTimestamp: "2027-01-09T17:45:13Z"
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
    time: "2027-01-09T17:45:13Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:by: {}
        f:nodeDrainTimeout: {}
        f:state: {}
        f:until: {}
    manager: operations.test
    operation: Update
    time: "2027-01-09T17:45:13Z"
  name: office.scheduledmachine
  namespace: default
  resourceVersion: "771"
  uid: 56c21bfb-f01d-42b0-95d0-059a1987c435
spec:
  by: anna
  nodeDrainTimeout: 2h
  state: Stopped
  until: "2027-01-10T05:45:13Z"
