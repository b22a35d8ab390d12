# Keeps Pods off a Node until the SPIRE agent and its CSI driver are ready on it. See docs/api/nodegate.md.
# The names and namespace depend on your Helm release. Add a toleration for this key to the Helm values
# spire-agent.tolerations, spiffe-csi-driver.tolerations and spire-server.tolerations.
# Compared with the manifests of commit 8a28a1b of the Helm chart, but not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: spire
spec:
  clusterSelector:
    matchLabels: {gate-spire: enabled}
  taint: {key: readiness.k8s.io/spire-not-ready}
  daemonSets:
  - {namespace: spire-system, name: spire-agent}
  - {namespace: spire-system, name: spire-spiffe-csi-driver, csiDriver: csi.spiffe.io}
  dryRun: true # Remove this line after you have checked the status.
