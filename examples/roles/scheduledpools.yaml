# Lets a team manage the ScheduledPools of one namespace. An admission policy requires patch on all pools there:
# permission for named pools, or for the scale subresource, is not enough. See docs/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: scheduledpools
rules:
- {apiGroups: [5spot.finos.org], resources: [scheduledpools], verbs: [get, list, watch, create, update, patch, delete]}
- {apiGroups: [cluster.x-k8s.io], resources: [machinedeployments, machinepools], verbs: [patch]}
# The plugins for kubectl and Headlamp read these kinds, and kubectl describe reads the Events.
- {apiGroups: [cluster.x-k8s.io], resources: [clusters, machinedeployments, machinepools, machinesets, machines], verbs: [get, list, watch]}
- {apiGroups: [5spot.finos.org], resources: [scheduledpools, scheduledmachines, sharedschedules, scheduleoverrides, bookings], verbs: [get, list, watch]}
- {apiGroups: [5spot.finos.org], resources: [nodegates, aetheraddons, aetherinstallations], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [events], verbs: [list, watch]}
