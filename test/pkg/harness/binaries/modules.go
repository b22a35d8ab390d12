/*
Copyright 2026 The 5-Spot Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package binaries

import (
	"context"
	"io"
	"maps"
	"path/filepath"
	"slices"
)

// Binaries that simulate GitOps controllers in tests.
const (
	ArgoCD Name = "argocd"
	Flux   Name = "flux"
)

// EnsureGitOps builds ArgoCD or Flux if necessary and returns its path.
func EnsureGitOps(ctx context.Context, out io.Writer, name Name) (path string, err error) {
	dir, err := ensureModule(ctx, out, "gitops", map[Name]string{name: ownModule + "/hack/gitops/" + string(name)})
	return filepath.Join(dir, string(name)), err
}

// EnsureFlannel builds flanneld, the flannel CNI plugin and cp if necessary, and returns their directory.
// flannel's manifest runs all three.
func EnsureFlannel(ctx context.Context, out io.Writer) (dir string, err error) {
	return ensureModule(ctx, out, "flannel", map[Name]string{
		"flanneld": ownModule + "/hack/flannel/flanneld", "cp": ownModule + "/hack/flannel/cp",
		"flannel": "github.com/containernetworking/plugins/plugins/meta/flannel",
	})
}

// EnsureRuntimes builds the container runtime binaries that Debian lacks, if necessary, and returns their
// directory. They are containerd 2 and its shim, plugins that support CNI 1.1, and crio, which simulates CRI-O's
// network selection.
func EnsureRuntimes(ctx context.Context, out io.Writer) (dir string, err error) {
	const containerd, plugins = "github.com/containerd/containerd/v2/cmd/", "github.com/containernetworking/plugins/plugins/"
	return ensureModule(ctx, out, "runtimes", map[Name]string{
		"containerd": containerd + "containerd", "containerd-shim-runc-v2": containerd + "containerd-shim-runc-v2",
		"bridge": plugins + "main/bridge", "loopback": plugins + "main/loopback", "host-local": plugins + "ipam/host-local",
		"crio": ownModule + "/hack/runtimes/crio",
	})
}

// EnsureKubeStateMetrics builds kube-state-metrics if necessary and returns its path.
func EnsureKubeStateMetrics(ctx context.Context, out io.Writer) (path string, err error) {
	const name = "kube-state-metrics"
	dir, err := ensureModule(ctx, out, name, map[Name]string{name: "k8s.io/kube-state-metrics/v2"})
	return filepath.Join(dir, name), err
}

// ensureModule builds the binaries of a module in hack/ into the directory of the same name in bin/. These modules
// are separate to keep their dependencies out of the main module.
func ensureModule(ctx context.Context, out io.Writer, folder string, programs map[Name]string) (dir string, err error) {
	root, err := Repository()
	if err != nil {
		return "", err
	}
	from := source{
		module:           filepath.Join(root, "hack", folder),
		target:           filepath.Join(root, "bin", folder),
		programs:         programs,
		ldflags:          "-s -w",
		mutable:          true,
		progressInterval: progressInterval,
	}
	return from.target, from.ensure(ctx, out, slices.Sorted(maps.Keys(programs)))
}
