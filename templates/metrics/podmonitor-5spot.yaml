# Configures Prometheus Operator to scrape the manager in the management cluster. A PodMonitor reads its token
# from a Secret, so this file also creates a ServiceAccount that can only read metrics.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: caap5spot-metrics-reader
  namespace: caap5spot-system
---
apiVersion: v1
kind: Secret
metadata:
  name: caap5spot-metrics-reader
  namespace: caap5spot-system
  annotations:
    kubernetes.io/service-account.name: caap5spot-metrics-reader
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: caap5spot-metrics-reader
rules:
- nonResourceURLs: [/metrics]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: caap5spot-metrics-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: caap5spot-metrics-reader
subjects:
- kind: ServiceAccount
  name: caap5spot-metrics-reader
  namespace: caap5spot-system
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: caap5spot-manager
  namespace: caap5spot-system
spec:
  selector:
    matchLabels:
      cluster.x-k8s.io/provider: addon-5spot
  podMetricsEndpoints:
  - port: metrics
    scheme: https
    authorization:
      credentials: {name: caap5spot-metrics-reader, key: token}
    # The manager generates a self-signed certificate at every start.
    tlsConfig:
      insecureSkipVerify: true
