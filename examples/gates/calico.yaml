# Keeps Pods off a Node until Calico is ready on it. See docs/api/nodegate.md.
# If the Tigera operator installed Calico, the namespace is calico-system.
# Compared with the manifests of commit 0291087, but not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: calico
spec:
  clusterSelector:
    matchLabels: {gate-calico: enabled}
  taint: {key: readiness.k8s.io/calico-not-ready}
  daemonSets:
  - {namespace: kube-system, name: calico-node}
  dryRun: true # Remove this line after you have checked the status.
