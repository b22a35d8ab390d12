# Keeps all pools of a Cluster at zero. Each returns to its previous size while the Cluster is booked.
# Data on the workers' local disks is lost. See docs/how-to/wake-and-stop.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: on-demand
spec:
  clusterName: workload-1
  selector: {}
  schedule: {onDemand: true}
  outside: {replicas: 0}
  nodeDrainTimeout: 5m
  # takeOver: true     # Set this if a chart, Git or a ClusterClass sets the size of the pools.
