# A pool of three Machines for the Cluster of make demo. See docs/how-to/sleep.md.
# It has no version, because the Cluster's version depends on the origin of the demo's servers.
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: builders
spec:
  replicas: 3
  clusterName: workload-1
  selector: {matchLabels: {pool: builders}}
  template:
    metadata: {labels: {pool: builders}}
    spec:
      clusterName: workload-1
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: HostConfigTemplate, name: demo}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: HostMachineTemplate, name: demo}
