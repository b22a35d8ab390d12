# Allows kubectl 5spot start, stop, resume, status, preview and explain, but no edits of schedules.
# It covers all schedules in its namespace. See docs/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: schedule-overrides
rules:
- {apiGroups: [5spot.finos.org], resources: [scheduleoverrides], verbs: [get, list, create, update, delete]}
- {apiGroups: [5spot.finos.org], resources: [scheduledmachines, scheduledpools, sharedschedules], verbs: [get, list]}
- {apiGroups: [5spot.finos.org], resources: [bookings, nodegates, aetheraddons, aetherinstallations], verbs: [list]}
- {apiGroups: [cluster.x-k8s.io], resources: [clusters, machinedeployments, machinepools, machinesets, machines], verbs: [get, list]}
