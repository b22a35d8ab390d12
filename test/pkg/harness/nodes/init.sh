# The init process of a node. It mounts the node's files at their usual paths and starts its daemons. ROOT is the
# node's directory on the host, BIN holds the Kubernetes binaries, and RUNTIME optionally holds another containerd.
set -euo pipefail
# containerd must not inherit a strict umask, or containers that run as another user cannot read their files.
umask 022

# Bind the host directories first, because the mounts below may hide them.
mount -t tmpfs -o mode=0755 tmpfs /mnt
mkdir /mnt/node /mnt/bin /mnt/runtime /mnt/log /mnt/mount /mnt/lock
mount --bind "$ROOT" /mnt/node
mount --bind "$BIN" /mnt/bin
[ -z "$RUNTIME" ] || mount --bind "$RUNTIME" /mnt/runtime
mount --bind "$LOGS" /mnt/log
mount --move /mnt /run
root=/run/node
cd /
# Keep temporary files inside the node, so that killed processes leave nothing on the host.
export TMPDIR=/run

for folder in opt var/lib var/log; do
	mount --bind "$root/$folder" "/$folder"
done
for folder in etc usr root home; do
	[ ! -d "$root/.$folder" ] || mount -t overlay overlay -o "lowerdir=/$folder,upperdir=$root/$folder,workdir=$root/.$folder" "/$folder"
done
[ ! -d "$root/tmp" ] || mount --bind "$root/tmp" /tmp
# The kubelet detects a reboot by a new boot ID. It would also change the host's sysctls unless it sees the
# expected values.
for setting in kernel/random/boot_id vm/overcommit_memory kernel/panic kernel/panic_on_oops; do
	mount --bind "$root/sys/$setting" "/proc/sys/$setting"
done
# Allow mount propagation for Pod volumes within the node.
mount --make-rshared /

hostname "$NODE"
until ip link show eth0 >/dev/null 2>&1; do
	# Time out, because this process is not signaled if its parent died before the parent-death signal was set up.
	((SECONDS < 60)) || { echo "timed out waiting for interface eth0" && exit 1; }
	sleep 0.02
done
ip link set lo up
ip address add "$ADDRESS/24" dev eth0
ip link set eth0 up
ip route add default via "$GATEWAY"
# Pods on other nodes are reached through proxy ARP on their node.
ip route add "$PODS" dev eth0
echo 1 >/proc/sys/net/ipv4/conf/eth0/proxy_arp
echo 1 >/proc/sys/net/ipv4/ip_forward

log() { echo "/run/log/$NODE-$1.log"; }
# The kubelet exits unless containerd's CRI service is ready. That happens after ctr starts working and is only
# visible in the log, so search the lines from this boot.
touch "$(log containerd)"
old=$(wc -c <"$(log containerd)")
PATH="/run/runtime:$PATH" containerd >>"$(log containerd)" 2>&1 &
containerd=$!
until tail -c "+$((old + 1))" "$(log containerd)" | grep 'Start streaming server' >/dev/null && ctr version >/dev/null 2>&1; do
	kill -0 $containerd || { echo "containerd exited:" && tail -5 "$(log containerd)" && exit 1; }
	sleep 0.05
done
for image in "$root"/images/*.tar; do
	mark="/var/lib/containerd/loaded-$(basename "$image")"
	if [ -e "$image" ] && [ ! -e "$mark" ]; then
		ctr -n k8s.io images import "$image"
		touch "$mark"
	fi
done
if [ -e /etc/kubernetes/kubelet.yaml ]; then
	/run/bin/kubelet --config=/etc/kubernetes/kubelet.yaml --kubeconfig=/etc/kubernetes/kubelet.conf \
		--hostname-override="$NODE" --node-ip="$ADDRESS" --node-labels="$LABELS" >>"$(log kubelet)" 2>&1 &
elif [ -e /var/lib/kubelet/config.yaml ]; then
	/opt/bin/systemctl start kubelet
fi
touch /run/booted
{
	# Wait for the kubelet's kubeconfig, because kube-proxy only waits briefly for its Node at startup.
	until [ -e /etc/kubernetes/kubelet.conf ]; do sleep 0.1; done
	exec /run/bin/kube-proxy --config=/etc/kubernetes/kube-proxy.yaml --hostname-override="$NODE"
} >>"$(log kube-proxy)" 2>&1 &
# Stop the whole node if any daemon exits, so that the test notices.
wait -n -p ended || true
echo "a node daemon exited (process $ended):"
tail -n 3 "$(log containerd)" "$(log kubelet)" "$(log kube-proxy)"
exit 1
