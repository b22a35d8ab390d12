# A Machine on Google Cloud. See docs/how-to/providers.md.
# Replace the uppercase placeholders, and reference the bootstrap template of a working pool.
# The name must be unique in the project and zone. It must start with a letter, and must not contain dots.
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
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: GCPMachine
    spec:
      instanceType: n2-standard-4
      image: projects/MY-PROJECT/global/images/MY-NODE-IMAGE
      # For a preemptible instance, add a MachineHealthCheck and set preemptible: true.
