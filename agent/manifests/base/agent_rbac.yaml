apiVersion: v1
kind: ServiceAccount
metadata:
  name: aether-agent
  namespace: aether-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aether-agent
rules:
# Watch the agent's own Node and remove the startup taint from it. The admission policy aether-nodes
# rejects all other changes.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aether-agent
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: aether-agent
subjects:
- kind: ServiceAccount
  name: aether-agent
  namespace: aether-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aether-agent
  namespace: aether-system
rules:
# Watch the agent's own Pod, because the startup taint is removed only after the Pod is reported Ready.
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aether-agent
  namespace: aether-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aether-agent
subjects:
- kind: ServiceAccount
  name: aether-agent
  namespace: aether-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aether-agent
  # Events about Nodes are stored in the default namespace.
  namespace: default
rules:
# Emit Events when the agent removes the startup taint or finds a problem on its Node. Repeated Events are patched.
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aether-agent
  namespace: default
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aether-agent
subjects:
- kind: ServiceAccount
  name: aether-agent
  namespace: aether-system
