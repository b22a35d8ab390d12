# Puts development clusters to sleep at night and on weekends. In the morning, each pool returns to the size in its chart
# or manifest. Data on the workers' local disks is lost, so first follow docs/how-to/sleep.md.
# To exclude pools that must stay, such as the system pool of AKS, see docs/how-to/fleet.md.
# If the selector matches the management cluster itself, exclude one of its worker pools, or no Cluster may wake.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: dev-clusters
spec:
  clusterSelector:
    matchLabels: {env: dev}    # Clusters in this namespace
  takeOver: true               # even if Helm, Flux or Argo CD writes the replicas
  schedule:
    timezone: Europe/Berlin
    windows: [{days: [mon-fri], start: "08:00", end: "18:00"}]
  outside: {replicas: 0}
  nodeDrainTimeout: 10m
