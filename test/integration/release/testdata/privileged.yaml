# Objects that make the manager act on Cluster API's objects on the author's behalf.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata: {name: worker}
spec:
  clusterName: my-cluster
  schedule: {daysOfWeek: [mon-fri], hoursOfDay: ["9-17"]}
  bootstrapSpec: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfig, spec: {}}
  infrastructureSpec: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevMachine, spec: {}}
---
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata: {name: workers}
spec:
  clusterName: my-cluster
  machineDeployment: workers
  schedule: {daysOfWeek: [mon-fri], hoursOfDay: ["9-17"]}
  inside: {replicas: 3}
  outside: {replicas: 1}
---
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata: {name: storage}
spec:
  clusterSelector: {}
  taint: {key: example.com/storage-not-ready}
  daemonSets:
  - {namespace: kube-system, name: storage}
