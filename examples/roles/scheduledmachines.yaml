# Lets a team manage the ScheduledMachines of one namespace. Replace the kubeadm and Docker kinds with those of your
# providers. See docs/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: scheduledmachines
rules:
- {apiGroups: [5spot.finos.org], resources: [scheduledmachines], verbs: [get, list, watch, create, update, patch, delete]}
- {apiGroups: [cluster.x-k8s.io], resources: [machines], verbs: [create]}
# To remove a Machine that never got a host. List the team's ScheduledMachines: without names, this also covers control plane Machines.
- {apiGroups: [cluster.x-k8s.io], resources: [machines], resourceNames: [batch-worker], verbs: [delete]}
# To use templatesFrom, uncomment this rule. It also lets the team edit and scale all MachineDeployments of the namespace.
# - {apiGroups: [cluster.x-k8s.io], resources: [machinedeployments], verbs: [patch]}
- {apiGroups: [bootstrap.cluster.x-k8s.io], resources: [kubeadmconfigs], verbs: [create]}
- {apiGroups: [bootstrap.cluster.x-k8s.io], resources: [kubeadmconfigtemplates], verbs: [get]}
- {apiGroups: [infrastructure.cluster.x-k8s.io], resources: [devmachines], verbs: [create]}
- {apiGroups: [infrastructure.cluster.x-k8s.io], resources: [devmachinetemplates], verbs: [get]}
# The plugins for kubectl and Headlamp read these kinds, and kubectl describe reads the Events.
- {apiGroups: [cluster.x-k8s.io], resources: [clusters, machinedeployments, machinepools, machinesets, machines], verbs: [get, list, watch]}
- {apiGroups: [5spot.finos.org], resources: [scheduledpools, scheduledmachines, sharedschedules, scheduleoverrides, bookings], verbs: [get, list, watch]}
- {apiGroups: [5spot.finos.org], resources: [nodegates, aetheraddons, aetherinstallations], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [events], verbs: [list, watch]}
