# A host that k0smotron joins with kubeadm. See docs/how-to/providers.md#use-another-bootstrap-provider.
# Use this only for a worker that is a RemoteMachine. Both resets run on the host at its address, and erase its data
# there, so a wrong address wipes another host. On a control plane host, they erase etcd's data and the certificates.
# A second Machine for a host that is still in use ends the first one's Pods.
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
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: KubeadmConfig
    spec:
      preKubeadmCommands:
      - kubeadm reset --force || true
      - test -e /etc/kubernetes/kubelet.conf || rm -f /etc/cni/net.d/*/zz-aether-cni.conf /etc/cni/net.d/.aether-cni-entry || true
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: RemoteMachine
    spec:
      address: 192.0.2.10
      user: root
      sshKeyRef: {name: MY-SSH-KEY}   # A Secret with the private key under the key "value".
      cleanUpCommands:   # In v1beta1, customCleanUpCommands.
      - kubeadm reset --force
