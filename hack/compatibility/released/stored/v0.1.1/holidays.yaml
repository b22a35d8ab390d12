apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata:
  creationTimestamp: "2026-12-27T21:15:49Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:enabled: {}
        f:exceptions: {}
        f:timezone: {}
    manager: _capture
    operation: Update
    time: "2026-12-27T21:15:49Z"
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:active: {}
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
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-27T21:15:52Z"
  name: holidays
  namespace: default
  resourceVersion: "607"
  uid: 923cd9eb-200a-4186-99e1-3815be94433d
spec:
  enabled: true
  exceptions:
  - active: false
    from: "2027-03-25"
    start: "14:00"
    to: "2027-03-25"
  - active: false
    from: "2027-03-26"
    to: "2027-03-29"
  timezone: UTC
status:
  active: false
  conditions:
  - lastTransitionTime: "2026-12-27T21:15:52Z"
    message: 'Inactive without end (UTC): outside all exceptions, which alone turn
      this schedule on.'
    observedGeneration: 1
    reason: OutOfWindow
    status: "True"
    type: Ready
  observedGeneration: 1
