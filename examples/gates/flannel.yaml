# Keeps Pods off a Node until flannel is ready on it. See docs/api/nodegate.md.
# flannel tolerates only NoSchedule taints, so do not register Nodes with the NoExecute effect.
# flannel v0.28.4 has no readiness probe, so minReadySeconds covers the time until it works. v0.28.9 has a probe.
# Run with flannel v0.28.4 on real kubelets.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: flannel
spec:
  clusterSelector:
    matchLabels: {gate-flannel: enabled}
  taint: {key: readiness.k8s.io/flannel-not-ready}
  daemonSets:
  - {namespace: kube-flannel, name: kube-flannel-ds, minReadySeconds: 5}
  dryRun: true # Remove this line after you have checked the status.
