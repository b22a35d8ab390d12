#!/usr/bin/env bash
# Tests the admission policies with the newest supported Kubernetes, whose API server reads objects differently.
# It runs the specs of the policy for takeOver and of Aether's Node policy, and checks the authorization policies.
#
# conda-forge does not have this version, so the API server is built from its Go module. The other servers may be
# one minor version older, and are those of `make test`.
set -euo pipefail

minor=37
patch=3
kubernetes=v1.$minor.$patch
go=${GO:-go}
dir="$PWD/bin/_compat/kubernetes-${kubernetes#v}"
export KUBEBUILDER_ASSETS="$dir/assets"
mkdir -p "$KUBEBUILDER_ASSETS" "$dir/module"

if [ ! -x "$KUBEBUILDER_ASSETS/kube-apiserver" ]; then
  echo "building the API server of Kubernetes $kubernetes (first run only; takes about 10 minutes)"
  echo "module compat" > "$dir/module/go.mod"
  # Kubernetes replaces its libraries with directories of its repository. Other modules must use their releases.
  upstream=$("$go" -C "$dir/module" list -m -f '{{.GoMod}}' "k8s.io/kubernetes@$kubernetes")
  sed -nE "s|^\s*(\S+) => \./staging/.*|replace \1 => \1 v0.$minor.$patch|p" "$upstream" >> "$dir/module/go.mod"
  "$go" -C "$dir/module" get "k8s.io/kubernetes/cmd/kube-apiserver@$kubernetes"
  version=k8s.io/component-base/version
  "$go" -C "$dir/module" build -buildvcs=false -o "$KUBEBUILDER_ASSETS/kube-apiserver" \
    -ldflags "-s -w -X $version.gitVersion=$kubernetes -X $version.gitMajor=1 -X $version.gitMinor=$minor" \
    k8s.io/kubernetes/cmd/kube-apiserver
fi

echo "testing with $("$KUBEBUILDER_ASSETS/kube-apiserver" --version)"
"$go" test -tags=extended -vet=off -count=1 -timeout 30m ./test/integration/takeover -ginkgo.label-filter='!periodic'
"$go" test -tags=integration -vet=off -count=1 ./test/integration/aetheragent -ginkgo.focus="Aether's admission policy" -ginkgo.fail-on-empty
"$go" test -tags=extended -vet=off -count=1 -v -run '^TestInstallFile' ./test/integration/release
