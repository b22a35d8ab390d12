# Runs the scheduled pools of a Cluster on a Saturday. To cancel it, delete it. See docs/how-to/wake-and-stop.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: Booking
metadata:
  name: load-test
spec:
  clusterName: workload-1
  from: "2027-12-18T08:00:00Z"     # optional; without it, the Booking applies at once
  until: "2027-12-18T16:00:00Z"
  by: anna                         # required: the user who applies this file, from `kubectl auth whoami`
  reason: load test
