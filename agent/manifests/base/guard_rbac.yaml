apiVersion: v1
kind: ServiceAccount
metadata:
  name: aether-guard
  namespace: aether-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aether-guard
rules:
# Watch all Nodes, add the startup taint to those without a Ready agent, and remove it from those that
# should no longer run an agent. The admission policy aether-nodes rejects all other changes.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aether-guard
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: aether-guard
subjects:
- kind: ServiceAccount
  name: aether-guard
  namespace: aether-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aether-guard
  namespace: aether-system
rules:
# Watch the agent Pods to determine which Nodes have a Ready agent.
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
# Watch the agent DaemonSet to determine which Nodes should run an agent.
- apiGroups: [apps]
  resources: [daemonsets]
  verbs: [list, watch]
# Elect a leader among the guard replicas. The Lease is created with a POST request, which RBAC cannot restrict by name.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [aether-guard]
  verbs: [get, update]
# Emit leader election Events.
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
# Record which Nodes have had a Ready agent, so that this survives a restart of all guard replicas.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [aether-guard]
  verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aether-guard
  namespace: aether-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aether-guard
subjects:
- kind: ServiceAccount
  name: aether-guard
  namespace: aether-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aether-guard
  # Events about Nodes are stored in the default namespace.
  namespace: default
rules:
# Emit Events that explain why a Node was or was not tainted. Repeated Events are patched.
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aether-guard
  namespace: default
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aether-guard
subjects:
- kind: ServiceAccount
  name: aether-guard
  namespace: aether-system
