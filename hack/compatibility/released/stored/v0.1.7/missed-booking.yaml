apiVersion: 5spot.finos.org/v1alpha1
kind: Booking
metadata:
  annotations:
    5spot.finos.org/parent: 8a881682-3428-4b13-ade6-8953d3a76a13/295cf8ba-fd2a-4df2-abed-1cb4c65fe670
  creationTimestamp: "2027-01-01T06:35:37Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:by: {}
        f:clusterName: {}
        f:until: {}
    manager: operations.test
    operation: Update
    time: "2027-01-01T06:35:37Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:5spot.finos.org/parent: {}
    manager: manager
    operation: Update
    time: "2027-01-01T06:36:44Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:conditions:
          .: {}
          k:{"type":"LastWindowFailed"}:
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
    time: "2027-01-01T06:36:44Z"
  name: release-test
  namespace: default
  resourceVersion: "635"
  uid: 8a881682-3428-4b13-ade6-8953d3a76a13
spec:
  by: anna
  clusterName: outlet
  until: "2027-01-01T06:36:41Z"
status:
  conditions:
  - lastTransitionTime: "2027-01-01T06:36:44Z"
    message: spec.until, 2027-01-01T06:36:41Z, is in the past. To book the Cluster
      again, set a later time
    observedGeneration: 1
    reason: Ended
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-01T06:36:44Z"
    message: 'The manager did not run during the Booking, so it started no Machine:
      check the manager''s Pod and its log'
    observedGeneration: 1
    reason: LastWindowFailed
    status: "True"
    type: LastWindowFailed
  observedGeneration: 1
  verdict:
    basis: 5e821101
    message: 'The manager did not run during the Booking, so it started no Machine:
      check the manager''s Pod and its log'
    reason: LastWindowFailed
    severity: Warning
