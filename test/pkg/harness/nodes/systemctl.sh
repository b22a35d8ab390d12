#!/bin/bash
# A minimal systemctl for kubeadm. It only manages the kubelet, with the same arguments as the systemd unit in
# kubeadm's packages.
set -euo pipefail
service=${2:-}
service=${service%.service}
running=/run/kubelet.pid

active() { [ -e $running ] && kill -0 "$(cat $running)" 2>/dev/null; }

start() {
	active && return
	setsid bash -c "$kubelet" >>"/run/log/$(hostname)-kubelet.log" 2>&1 </dev/null &
	echo $! >$running
}

stop() {
	active || return 0
	kill -- "-$(cat $running)"
	while active; do sleep 0.02; done
}

kubelet='
export TMPDIR=/run
while true; do
	for file in /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet; do
		[ ! -e $file ] || . $file
	done
	/run/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf \
		--config=/var/lib/kubelet/config.yaml --config-dir=/etc/kubelet.d $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
	sleep 1
done'

case "${1:-} $service" in
daemon-reload*) ;;
"start kubelet") start ;;
"stop kubelet") stop ;;
"restart kubelet") stop && start ;;
"enable kubelet" | "is-enabled kubelet") echo enabled ;;
"is-active kubelet" | "status kubelet") active && echo active || { echo inactive && exit 3; } ;;
*) echo "Unit $service.service could not be found." && exit 4 ;;
esac
