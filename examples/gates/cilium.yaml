# Keeps Pods off a Node until Cilium is ready on it. See docs/api/nodegate.md.
# Add a toleration for this key to the Helm value operator.tolerations, and keep its default entries. Do not
# use Cilium's own key: its operator removes that taint based on a Ready status from before the reboot.
# Compared with the manifests of v1.20.5, but not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: cilium
spec:
  clusterSelector:
    matchLabels: {gate-cilium: enabled}
  taint: {key: readiness.k8s.io/cilium-not-ready}
  daemonSets:
  - {namespace: kube-system, name: cilium}
  dryRun: true # Remove this line after you have checked the status.
