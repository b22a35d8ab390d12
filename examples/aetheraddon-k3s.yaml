# k3s uses non-standard CNI directories, so k3s Clusters need a separate AetherAddon.
apiVersion: 5spot.finos.org/v1alpha1
kind: AetherAddon
metadata:
  name: aether-k3s
  namespace: default
spec:
  clusterSelector:
    matchLabels: {aether: k3s}
  agent:
    cniConfDir: /var/lib/rancher/k3s/agent/etc/cni/net.d
    cniBinDir: /var/lib/rancher/k3s/data/cni
