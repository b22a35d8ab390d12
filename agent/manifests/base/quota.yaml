# Some clusters, such as GKE, admit Pods with a system priority class only in namespaces that have a
# matching ResourceQuota. This quota lists no resources, so it never limits or delays a Pod.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: aether
  namespace: aether-system
spec:
  scopeSelector:
    matchExpressions:
    - scopeName: PriorityClass
      operator: In
      values: [system-node-critical, system-cluster-critical]
