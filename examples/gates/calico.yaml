# Keeps Pods off a Node until Calico is ready on it. See docs/api/nodegate.md.
# If the Tigera operator installed Calico, the namespace is calico-system.
# From operator 1.43, Typha does not tolerate this key, and calico-node needs Typha. Add a toleration to
# spec.typhaDeployment.spec.template.spec.tolerations of the Installation. That list replaces Typha's default
# tolerations, so copy them from the Deployment calico-typha first.
# Run once with Calico 3.32.1 on real kubelets, without Felix, Typha and the operator.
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
