# Grants the manager access to the kinds of other providers. It aggregates ClusterRoles labeled for this
# provider, and ClusterRoles with which providers grant access to Cluster API's manager. Cluster API's own
# manager role has the same label but is excluded, because its permissions are not needed.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system-aggregated-manager-role
aggregationRule:
  clusterRoleSelectors:
  - matchLabels:
      5spot.finos.org/aggregate-to-manager: "true"
  - matchLabels:
      cluster.x-k8s.io/aggregate-to-manager: "true"
    matchExpressions:
    - key: cluster.x-k8s.io/provider
      operator: NotIn
      values: [cluster-api]
