# A Machine on OpenStack. See docs/how-to/providers.md.
# Replace the uppercase placeholders, and reference the bootstrap template of a working pool.
# The name must be unique in the project.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: my-cluster-office
spec:
  clusterName: my-cluster
  version: v1.36.4   # The version of the kubelet in the image. Change both together.
  schedule:
    timezone: Europe/Berlin
    windows:
    - {days: [mon-fri], start: "08:00", end: "18:00"}
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: my-cluster-worker}
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2   # With 0.14 or earlier, use v1beta1 and flavor: MY-FLAVOR.
    kind: OpenStackMachine
    spec:
      flavor: {filter: {name: MY-FLAVOR}}
      image: {filter: {name: MY-NODE-IMAGE}}
      # A template must not set providerID, because the provider sets it.
