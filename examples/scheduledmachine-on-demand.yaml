# A Machine that runs only on request. Start it with the plugin (docs/reference/kubectl.md): `kubectl 5spot start`.
# See docs/api/schedules.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: on-demand
spec:
  clusterName: my-cluster
  schedule:
    onDemand: true
    timezone: Europe/London   # The time zone of --until.
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: my-cluster-worker}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: my-cluster-worker}
