apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduleOverride
metadata:
  creationTimestamp: "2026-12-30T03:52:19Z"
  generation: 1
  name: draining.scheduledpool
  namespace: default
  ownerReferences:
  - apiVersion: 5spot.finos.org/v1alpha1
    kind: ScheduledPool
    name: draining
    uid: 8f9db7f6-3b84-4e3a-9497-a6f2a6a33523
  resourceVersion: "1243"
  uid: c3bb3850-ee52-46bd-9960-36554ef643c4
spec:
  by: anna
  state: Stopped
  until: "2026-12-30T07:00:00Z"
