# Lets a team manage the ScheduledPools of one namespace. An admission policy requires patch on all pools there:
# permission for named pools, or for the scale subresource, is not enough. See docs/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: scheduledpools
rules:
- {apiGroups: [5spot.finos.org], resources: [scheduledpools], verbs: [get, list, watch, create, update, patch, delete]}
- {apiGroups: [cluster.x-k8s.io], resources: [machinedeployments, machinepools], verbs: [list, patch]}
- {apiGroups: [cluster.x-k8s.io], resources: [clusters, machinesets, machines], verbs: [get, list]}   # for kubectl 5spot explain
- {apiGroups: [5spot.finos.org], resources: [sharedschedules, scheduleoverrides], verbs: [get, list]}   # for the forecast of unpause
- {apiGroups: [5spot.finos.org], resources: [bookings], verbs: [list]}
