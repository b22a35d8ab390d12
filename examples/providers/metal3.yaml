# A bare-metal Machine with Metal3. See docs/how-to/providers.md.
# Replace the uppercase placeholders, and reference the bootstrap template of a working pool.
# The Node is named after the BareMetalHost.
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
  startEarly: auto   # The host is reimaged for each window.
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: my-cluster-worker}
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2   # With 1.12 or earlier, use v1beta1, and rename diskFormat to format.
    kind: Metal3Machine
    spec:
      image:
        url: http://IMAGE-SERVER/MY-NODE-IMAGE.qcow2
        checksum: http://IMAGE-SERVER/MY-NODE-IMAGE.qcow2.sha256sum
        checksumType: sha256
        diskFormat: qcow2
      # Metal3 picks any available host in this namespace that matches. To always get the same host, give it a unique label.
      hostSelector:
        matchLabels: {MY-LABEL: batch}
