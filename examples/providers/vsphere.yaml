# A Machine on vSphere. See docs/how-to/providers.md.
# Replace the uppercase placeholders, and reference the bootstrap template of a working pool.
# The name must be unique in the folder. The field naming can change the names of the VM and its Node.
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
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2   # With 1.15 or earlier, use v1beta1, in which naming is called namingStrategy.
    kind: VSphereMachine
    spec:
      template: MY-VM-TEMPLATE
      datacenter: MY-DATACENTER
      datastore: MY-DATASTORE
      folder: MY-FOLDER
      resourcePool: MY-RESOURCE-POOL
      network:
        devices:
        # To keep one IP address in every window, set ipAddrs. An address from addressesFromPools is released with the VM.
        - {networkName: MY-NETWORK, dhcp4: true}
