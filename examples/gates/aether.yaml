# Covers the reboots that Aether's guard misses, such as that of a cluster's only worker. See docs/api/aetheraddon.md.
# For the Aether service mesh, use aether-mesh.yaml instead.
# If your AetherAddon sets spec.agent.tolerations, add a toleration for this key.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: aether
spec:
  clusterSelector:
    matchLabels: {aether: "yes"} # Use the selector of your AetherAddon.
  taint: {key: readiness.k8s.io/aether-not-ready}
  daemonSets:
  - {namespace: aether-system, name: aether-agent}
  maxGated: 0 # Gate only new and rebooted Nodes. The guard handles agents that fail.
  dryRun: true # Remove this line after you have checked the status.
