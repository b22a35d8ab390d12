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
        f:daysOfWeek: {}
        f:enabled: {}
        f:exceptionsFrom: {}
        f:hoursOfDay: {}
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
        f:nextActivation: {}
        f:nextCleanup: {}
        f:nextTransitionTime: {}
        f:observedGeneration: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-27T21:15:52Z"
  name: office-hours
  namespace: default
  resourceVersion: "606"
  uid: 1ba94c8e-bce0-4ea4-8886-91dd09e5fd50
spec:
  daysOfWeek:
  - mon-fri
  enabled: true
  exceptionsFrom:
  - name: holidays
  hoursOfDay:
  - 9-17
  timezone: Europe/Berlin
status:
  active: false
  conditions:
  - lastTransitionTime: "2026-12-27T21:15:52Z"
    message: 'Inactive until Tue 2027-03-23 13:00 CET (Europe/Berlin): stopped by
      team-a, "office move".'
    observedGeneration: 1
    reason: OverriddenOff
    status: "True"
    type: Ready
  nextActivation: "2027-03-23T12:00:00Z"
  nextCleanup: "2027-03-23T17:00:00Z"
  nextTransitionTime: "2027-03-23T12:00:00Z"
  observedGeneration: 1
