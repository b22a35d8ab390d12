# Allows kubectl 5spot start, stop, resume, status, preview and explain, but no edits of schedules.
# It covers all schedules in its namespace. See docs/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: schedule-overrides
rules:
- {apiGroups: [5spot.finos.org], resources: [scheduleoverrides], verbs: [get, list, create, update, delete]}
# The plugins for kubectl and Headlamp read these kinds, and kubectl describe reads the Events.
- {apiGroups: [cluster.x-k8s.io], resources: [clusters, machinedeployments, machinepools, machinesets, machines], verbs: [get, list, watch]}
- {apiGroups: [5spot.finos.org], resources: [scheduledpools, scheduledmachines, sharedschedules, scheduleoverrides, bookings], verbs: [get, list, watch]}
- {apiGroups: [5spot.finos.org], resources: [nodegates, aetheraddons, aetherinstallations], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [events], verbs: [list, watch]}
