apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata:
  creationTimestamp: "2026-12-30T20:54:58Z"
  generation: 1
  managedFields:
  - apiVersion: 5spot.finos.org/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:enabled: {}
        f:timezone: {}
        f:windows: {}
    manager: operations.test
    operation: Update
    time: "2026-12-30T20:54:58Z"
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
        f:users: {}
        f:verdict:
          .: {}
          f:basis: {}
          f:message: {}
          f:reason: {}
          f:severity: {}
    manager: manager
    operation: Update
    subresource: status
    time: "2026-12-30T20:54:59Z"
  name: always
  namespace: default
  resourceVersion: "879"
  uid: a03c7a0d-3068-4e06-a9aa-8389b852f17d
spec:
  enabled: true
  timezone: UTC
  windows:
  - days:
    - mon-sun
    end: "00:00"
    start: "00:00"
status:
  active: true
  conditions:
  - lastTransitionTime: "2026-12-30T20:54:58Z"
    message: 'Active indefinitely (UTC): in windows[0], mon-sun 00:00 to 00:00 of
      the next day.'
    observedGeneration: 1
    reason: InWindow
    status: "True"
    type: Ready
  observedGeneration: 1
  users: 1
  verdict:
    basis: 24e29453
    message: 'Active indefinitely (UTC): in windows[0], mon-sun 00:00 to 00:00 of
      the next day.'
    reason: InWindow
    severity: OK
