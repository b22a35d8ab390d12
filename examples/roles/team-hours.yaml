# Lets the group team-a change its own hours, but no sizes and no pools. An administrator creates the SharedSchedule
# team-a-hours, and a ScheduledPool with schedule: {ref: {name: team-a-hours}}. See docs/how-to/fleet.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: team-a-hours
rules:
- {apiGroups: [5spot.finos.org], resources: [sharedschedules], resourceNames: [team-a-hours], verbs: [get, update, patch]}
# kubectl 5spot preview and explain read the override of the SharedSchedule.
- {apiGroups: [5spot.finos.org], resources: [scheduleoverrides], resourceNames: [team-a-hours.sharedschedule], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: team-a-hours
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: team-a-hours}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: team-a}
