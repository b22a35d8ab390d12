# Keeps Pods off a Node until the agent of the Aether service mesh, https://github.com/bpalermo/aether, is ready on it.
# See docs/api/nodegate.md. Do not select the same Clusters with an AetherAddon.
# The key is the mesh's own, because the chart's agent tolerates no other taint. The mesh's agent also removes the
# taint, and its controller also adds it. The SPIRE agent must tolerate it.
# The mesh's agent does not run on Nodes that have nodeTaints.
# Compared with the manifests of chart 0.91.0, but not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: aether-mesh
spec:
  clusterSelector:
    matchLabels: {gate-aether-mesh: enabled}
  taint: {key: aether.io/agent-not-ready}
  daemonSets:
  - {namespace: aether-system, name: aether-agent} # For a Helm release named aether in aether-system.
  maxGated: 0 # Gate only new and rebooted Nodes. The mesh's controller handles agents that fail.
  dryRun: true # Remove this line after you have checked the status.
