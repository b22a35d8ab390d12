apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: leader-election-role
  namespace: system
rules:
# Create and renew the leader election Lease. RBAC cannot restrict create to one name.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [controller-leader-election-caap5spot]
  verbs: [get, update]
# Emit an Event on the Lease when the leader changes.
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
# Read the manager's own Pod, so that Aether's images default to the same registry, such as a mirror.
- apiGroups: [""]
  resources: [pods]
  verbs: [get]
