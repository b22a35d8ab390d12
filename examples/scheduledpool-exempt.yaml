# Keeps the office hours of one Cluster during the company closure of docs/how-to/fleet.md. Apply it in the Cluster's
# namespace, and delete it after the closure. A pool with two schedules runs while either is active.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata:
  name: exempt
spec:
  clusterName: workload-1
  selector:
    matchExpressions: [{key: always-on, operator: DoesNotExist}]
  schedule:
    ref: {name: office-hours, namespace: platform}
    exceptions:   # These take precedence over the exceptions of the SharedSchedule.
    - {name: Open during the closure, from: "2027-12-24", to: "2027-12-31", repeat: {days: [mon-fri]}, start: "07:00", end: "19:00", active: true}
  outside: {replicas: 0}
  nodeDrainTimeout: 10m
  startEarly: auto
