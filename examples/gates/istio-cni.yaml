# Keeps Pods off a Node until Istio's CNI agent is ready on it. See docs/api/nodegate.md.
# Use the namespace of your istio-cni release. Do not use Istio's own key: istiod can remove that taint based
# on a Ready status from before the reboot.
# Compared with the manifests of commit 00ace66, but not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: istio-cni
spec:
  clusterSelector:
    matchLabels: {gate-istio-cni: enabled}
  taint: {key: readiness.k8s.io/istio-cni-not-ready}
  daemonSets:
  - {namespace: istio-system, name: istio-cni-node}
  # In ambient mode, add this entry. ztunnel depends on istiod, which must then tolerate the taint too.
  # - {namespace: istio-system, name: ztunnel}
  dryRun: true # Remove this line after you have checked the status.
