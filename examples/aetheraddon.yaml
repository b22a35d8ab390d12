# Installs Aether in every Cluster in this namespace that matches the selector. See docs/api/aetheraddon.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: AetherAddon
metadata:
  name: aether
  namespace: default
spec:
  clusterSelector:                     # {} selects all Clusters in the namespace.
    matchLabels: {aether: "yes"}
