# A Cluster with one pool, as a chart writes it. It works only in make demo, which runs the API servers and creates the
# templates for the names workload-2, workload-3 and workload-4. See docs/how-to/fleet.md.
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostCluster
metadata:
  name: workload-3
spec:
  controlPlaneEndpoint: {host: unused.invalid, port: 6443} # Simulated hosts use the Cluster's kubeconfig instead.
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: HostControlPlane
metadata:
  name: workload-3
spec:
  version: v1.36.3
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: workload-3
  labels: {hibernate: nightly}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: HostCluster, name: workload-3}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: HostControlPlane, name: workload-3}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: workload-3-workers
spec:
  replicas: 2
  clusterName: workload-3
  selector: {matchLabels: {pool: workload-3-workers}}
  template:
    metadata: {labels: {pool: workload-3-workers}}
    spec:
      clusterName: workload-3
      version: v1.36.3
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: HostConfigTemplate, name: workload-3}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: HostMachineTemplate, name: workload-3}
