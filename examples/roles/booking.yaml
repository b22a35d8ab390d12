# Lets the group team-1 book the Cluster workload-1. Its members cannot book another Cluster, stop anything, or change
# each other's Bookings. Apply it in the Cluster's namespace. See docs/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: book-workload-1
rules:
- {apiGroups: [cluster.x-k8s.io], resources: [clusters], resourceNames: [workload-1], verbs: [book]}
- {apiGroups: [5spot.finos.org], resources: [bookings], verbs: [get, list, watch, create, update, patch, delete]}
# The plugins for kubectl and Headlamp read these kinds, and kubectl describe reads the Events.
- {apiGroups: [cluster.x-k8s.io], resources: [clusters, machinedeployments, machinepools, machinesets, machines], verbs: [get, list, watch]}
- {apiGroups: [5spot.finos.org], resources: [scheduledpools, scheduledmachines, sharedschedules, scheduleoverrides, bookings], verbs: [get, list, watch]}
- {apiGroups: [5spot.finos.org], resources: [nodegates, aetheraddons, aetherinstallations], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [events], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: book-workload-1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: book-workload-1}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: team-1}
