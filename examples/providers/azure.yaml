# A Machine on Azure. See docs/how-to/providers.md.
# Replace the uppercase placeholders, and reference the bootstrap template of a working pool.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: my-cluster-office
spec:
  clusterName: my-cluster
  schedule:
    timezone: Europe/Berlin
    windows:
    - {days: [mon-fri], start: "08:00", end: "18:00"}
  bootstrapRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: my-cluster-worker}
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachine
    spec:
      vmSize: Standard_D4s_v5
      osDisk: {osType: Linux, diskSizeGB: 128, managedDisk: {storageAccountType: Premium_LRS}}
      sshPublicKey: MY-PUBLIC-KEY-IN-BASE64
      # For a spot VM, add a MachineHealthCheck and set spotVMOptions: {}.
      # systemAssignedIdentityRole.name and roleAssignmentName are allowed here, but not in a template.
