# Keeps Pods off a Node until Linkerd's CNI plugin is ready on it. See docs/api/nodegate.md.
# The Pod has no readiness probe, so it is Ready as soon as it starts. minReadySeconds covers the time until
# it works.
# Compared with the manifests of the Helm chart for plugin v1.6.2, but not run.
# minReadySeconds is an estimate. Increase it for slow hosts.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: linkerd-cni
spec:
  clusterSelector:
    matchLabels: {gate-linkerd-cni: enabled}
  taint: {key: readiness.k8s.io/linkerd-cni-not-ready}
  daemonSets:
  - {namespace: linkerd-cni, name: linkerd-cni, minReadySeconds: 10}
  dryRun: true # Remove this line after you have checked the status.
