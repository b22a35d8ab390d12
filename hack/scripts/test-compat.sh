#!/usr/bin/env bash
# Tests the provider with the oldest supported versions of Kubernetes and Cluster API. It installs all CRDs and
# admission policies, checks that the policies are enforced, puts a pool to sleep with an example, and runs the demo.
#
# The Kubernetes binaries come from conda-forge. Cluster API's managers are built from its Go module.
# CLUSTER_API_VERSION selects another 1.12 or 1.13 release.
set -euo pipefail

kubernetes=1.31.4
cluster_api=${CLUSTER_API_VERSION:-v1.12.1}
go=${GO:-go}
dir="$PWD/bin/_compat/kubernetes-$kubernetes"
export KUBEBUILDER_ASSETS="$dir/$cluster_api/assets" CLUSTER_API_MODULE="$dir/$cluster_api/module"
mkdir -p "$KUBEBUILDER_ASSETS" "$CLUSTER_API_MODULE"

if [ ! -x "$dir/conda/bin/kube-apiserver" ]; then
  if ! command -v micromamba > /dev/null; then
    echo "micromamba is needed to download Kubernetes $kubernetes. To install it, see https://mamba.readthedocs.io." >&2
    exit 1
  fi
  echo "downloading Kubernetes $kubernetes"
  micromamba create --yes --quiet --prefix "$dir/conda" --override-channels --channel conda-forge "kubernetes-server=$kubernetes"
fi
for binary in kube-apiserver kube-controller-manager kube-scheduler; do
  ln -sf "$dir/conda/bin/$binary" "$KUBEBUILDER_ASSETS/$binary"
done

if [ ! -x "$KUBEBUILDER_ASSETS/capi-kubeadm-bootstrap" ]; then
  echo "building the managers of Cluster API $cluster_api (first run only; takes several minutes)"
  echo "module compat" > "$CLUSTER_API_MODULE/go.mod"
  "$go" -C "$CLUSTER_API_MODULE" get "sigs.k8s.io/cluster-api@$cluster_api" "sigs.k8s.io/cluster-api/bootstrap/kubeadm@$cluster_api"
  "$go" -C "$CLUSTER_API_MODULE" build -v -buildvcs=false -ldflags "-s -w" -o "$KUBEBUILDER_ASSETS/capi-core" sigs.k8s.io/cluster-api
  "$go" -C "$CLUSTER_API_MODULE" build -v -buildvcs=false -ldflags "-s -w" -o "$KUBEBUILDER_ASSETS/capi-kubeadm-bootstrap" sigs.k8s.io/cluster-api/bootstrap/kubeadm
fi

echo "compiling the conformance spec with the oldest libraries that its go.mod allows"
GOWORK=off "$go" -C test/conformance build ./...

echo "testing with $("$KUBEBUILDER_ASSETS/kube-apiserver" --version) and Cluster API $cluster_api"
"$go" test -tags=extended -vet=off -count=1 -v -run '^TestInstallFile' ./test/integration/release
"$go" test -tags=extended -vet=off -count=1 -v -run '^TestExamplePutsAPoolToSleep' ./test/integration/release
"${MAKE:-make}" --no-print-directory demo ARGS=--exit
