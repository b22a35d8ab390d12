# An existing host that k0smotron joins to the Cluster over SSH. See docs/how-to/providers.md.
# Replace the address and the uppercase placeholder. With k0smotron 1.x, use v1beta1 for both objects,
# and rename preK0sCommands to preStartCommands.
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
    kind: K0sWorkerConfig
    spec:
      preK0sCommands:
      # Reset a host that was off when its last window closed. These two commands run on the host at the address below,
      # and erase k0s's data there, so a wrong address wipes another host. Use them only for a worker that is a
      # RemoteMachine: on a control plane host, a reset erases etcd's data. A second Machine for a host that is still
      # in use ends the first one's Pods. With --data-dir, see docs/how-to/providers.md#use-another-data-directory.
      - systemctl stop k0sworker || true
      - k0s reset || true
      # Remove the files that Aether may have left in an earlier window, unless the host is still joined.
      # Without Aether's agent, they keep Pods from starting.
      - test -e /var/lib/k0s/kubelet.conf || rm -f /etc/cni/net.d/*/zz-aether-cni.conf /etc/cni/net.d/.aether-cni-entry || true
      # The Node is named after the Machine. To use the hostname instead, set useSystemHostname: true.
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: RemoteMachine
    spec:
      # A RemoteMachineTemplate cannot have an address. It supports only pool and provisionJob.
      address: 192.0.2.10
      user: root
      sshKeyRef: {name: MY-SSH-KEY}   # A Secret with the private key under the key "value".
