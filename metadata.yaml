# Which contract of Cluster API each release series obeys: clusterctl asks before it
# installs or upgrades. A new minor version needs a line here.
apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3
kind: Metadata
releaseSeries:
- major: 0
  minor: 1
  contract: v1beta2
- major: 0
  minor: 2
  contract: v1beta2
