apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduleOverride
metadata:
  creationTimestamp: "2026-12-29T06:39:31Z"
  generation: 1
  name: draining.scheduledpool
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledPool
    name: draining
    uid: 642983ad-1c82-4fcc-b152-b760db4213ea
  resourceVersion: "1198"
  uid: fd54797e-93e1-435b-b783-cf1710986305
spec:
  by: anna
  state: Stopped
  until: "2026-12-29T12:39:31Z"
