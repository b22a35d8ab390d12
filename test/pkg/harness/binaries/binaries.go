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

// Package binaries builds the binaries of Kubernetes, etcd, Cluster API and this repository for tests and the
// demo.
//
// The hack/binaries module pins the versions, and only the Go toolchain is needed. Each version is built once and
// cached in bin/<versions>/. Binaries are renamed into place, so they are never incomplete. If several processes
// need a build, one runs it and the others wait. Prepare can download released binaries to shorten the first
// build.
//
// Binaries in the KUBEBUILDER_ASSETS directory take precedence.
package binaries

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
)

// Name is the file name of a binary.
type Name string

// Binaries of the control plane, the nodes and Cluster API.
const (
	Etcd                  Name = "etcd"
	KubeAPIServer         Name = "kube-apiserver"
	KubeControllerManager Name = "kube-controller-manager"
	KubeScheduler         Name = "kube-scheduler"
	Kubectl               Name = "kubectl"
	Kubelet               Name = "kubelet"
	KubeProxy             Name = "kube-proxy"
	Kubeadm               Name = "kubeadm"
	CAPICore              Name = "capi-core"
	CAPIKubeadm           Name = "capi-kubeadm-bootstrap"
	CAPIControlPlane      Name = "capi-kubeadm-control-plane"
	CAPIDev               Name = "capi-dev"
	Clusterctl            Name = "clusterctl"
)

// All returns the names of all binaries that hack/binaries pins.
func All() []Name {
	return []Name{
		Etcd, KubeAPIServer, KubeControllerManager, KubeScheduler, Kubectl, Kubelet, KubeProxy, Kubeadm, CAPICore, CAPIKubeadm, CAPIControlPlane, CAPIDev, Clusterctl,
	}
}

// Binaries of this repository. Ensure rebuilds them if their sources have changed.
const (
	Manager  Name = "manager"
	Plugin   Name = "kubectl-5spot"
	Cluster  Name = "cluster"
	Demo     Name = "demo"
	Run      Name = "run"
	LinkOnce Name = "linkonce"
	// ClockedManager is a manager whose clock the benchmarks can move.
	ClockedManager Name = "clockedmanager"
)

// Prepared is an environment variable. If it is set, Ensure assumes that this repository's existing binaries are
// up to date.
const Prepared = "PROGRAMS_PREPARED"

// linkOnceVariable is the environment variable with the go flag that enables linkonce. It helps in CI, which keeps
// Go's build cache but not bin/.
const linkOnceVariable = "LINK_ONCE"

// assetsVariable is the environment variable for a directory of prebuilt binaries, as in envtest.
const assetsVariable = "KUBEBUILDER_ASSETS"

// serversVariable is the environment variable that selects the origin of the servers.
const serversVariable = "SERVERS"

// Dir locates the binaries.
type Dir struct {
	own    source
	pinned source
	// conda is the directory for the servers from conda-forge, or "" if they are not to be used.
	conda string
}

// Versions describes the versions or the origin of Kubernetes and etcd, for messages.
func (d Dir) Versions() string {
	switch {
	case isInstalled(d.conda):
		return condaVersions
	case d.conda == "" && d.pinned.assets != "":
		return "the servers in " + d.pinned.assets
	default:
		return d.pinned.versions
	}
}

// Path returns the path of a binary. The file is only guaranteed to exist if its name was passed to Ensure.
func (d Dir) Path(name Name) string {
	if _, own := d.own.programs[name]; own {
		return d.own.path(name)
	}
	return d.pinned.path(name)
}

// Ensure builds the named binaries if necessary and returns their location. It prints progress to out only if it
// builds something. Canceling ctx kills all processes of the build.
func Ensure(ctx context.Context, out io.Writer, names ...Name) (Dir, error) {
	dir, err := locate(os.Getenv(serversVariable))
	if err != nil {
		return Dir{}, err
	}
	ours, others := dir.split(names)
	if err := dir.own.ensure(ctx, out, ours); err != nil {
		return Dir{}, err
	}
	return dir, dir.pinned.ensure(ctx, out, others)
}

// Prepare is like Ensure, but for interactive use. servers is the value of the SERVERS variable. By default, Prepare
// first tries to download released binaries, then tries conda-forge, and builds the rest. Its progress lines start at
// step 2, because step 1 is make compiling the calling program.
func Prepare(ctx context.Context, out io.Writer, servers string, names ...Name) (Dir, error) {
	dir, err := locate(servers)
	if err != nil {
		return Dir{}, err
	}
	released, err := releasesOf(dir.own.module, servers)
	if err != nil {
		return Dir{}, err
	}
	if servers == Conda && dir.conda != "" {
		fetchFromConda(ctx, out, dir.conda)
		if !isInstalled(dir.conda) {
			return Dir{}, errors.New("SERVERS=conda: cannot take the servers from conda-forge; unset SERVERS to download or build them instead")
		}
	}
	return dir, dir.prepare(ctx, out, released, names)
}

// locate returns the locations of the binaries for a value of SERVERS.
func locate(servers string) (Dir, error) {
	root, err := Repository()
	if err != nil {
		return Dir{}, err
	}
	dir := Dir{own: own(root)}
	// Avoid os.Getenv, which would add the variable to go test's cache key.
	_, prepared := syscall.Getenv(Prepared)
	dir.own.mutable = !prepared
	if dir.pinned, err = pinned(root); err != nil {
		return Dir{}, err
	}
	dir.conda = dir.pinned.condaDir(servers)
	dir.pinned.assets = cmp.Or(dir.conda, dir.pinned.assets)
	return dir, nil
}

// split separates this repository's binaries from the others.
func (d Dir) split(names []Name) (ours, others []Name) {
	for _, name := range names {
		if d.own.programs[name] != "" {
			ours = append(ours, name)
		} else {
			others = append(others, name)
		}
	}
	return ours, others
}

// prepare fetches servers while it compiles this repository's binaries. It builds the remaining servers afterwards,
// because builds are CPU-bound.
func (d Dir) prepare(ctx context.Context, out io.Writer, released releases, names []Name) error {
	ours, others := d.split(names)
	steps := 1 + min(len(ours), 1) + min(len(others), 1)
	d.own.step = fmt.Sprintf("step 2 of %d: ", steps)
	d.pinned.step = fmt.Sprintf("step %d of %d: ", steps, steps)
	group, ctx := errgroup.WithContext(ctx)
	compiled := make(chan struct{})
	group.Go(func() error {
		defer close(compiled)
		return d.own.ensure(ctx, out, ours)
	})
	d.pinned.beforeBuild = func(ctx context.Context, staging string, missing []Name) error {
		released.fetch(ctx, out, staging, d.pinned.target, missing)
		if slices.ContainsFunc(d.pinned.missing(others), isEssential) {
			fetchFromConda(ctx, out, d.conda)
		}
		<-compiled
		return ctx.Err()
	}
	group.Go(func() error { return d.pinned.ensure(ctx, out, others) })
	return group.Wait()
}

func (s source) path(name Name) string {
	if s.assets != "" {
		if path := filepath.Join(s.assets, string(name)); executable(path) {
			return path
		}
	}
	return filepath.Join(s.target, string(name))
}

// staging returns the temporary directory of a build.
func (s source) staging() string { return filepath.Join(s.target, ".build") }

func (s source) ensure(ctx context.Context, out io.Writer, names []Name) error {
	for _, name := range names {
		if _, known := s.programs[name]; !known {
			return fmt.Errorf("unknown binary %q; choose from %v", name, All())
		}
	}
	if len(s.missing(names)) == 0 {
		return nil
	}
	if err := os.MkdirAll(s.target, 0o755); err != nil {
		return fmt.Errorf("creating the directory for binaries: %w", err)
	}
	unlock, err := s.lock(ctx, out)
	if err != nil {
		return err
	}
	defer unlock()
	// The previous lock holder may have built the binaries, or may have been killed and left its staging
	// directory.
	staging := s.staging()
	if err := os.RemoveAll(staging); err != nil {
		return fmt.Errorf("removing the previous build directory: %w", err)
	}
	if err := os.Mkdir(staging, 0o755); err != nil {
		return fmt.Errorf("creating the build directory: %w", err)
	}
	defer func() { _ = os.RemoveAll(staging) }()
	missing := s.missing(names)
	if s.beforeBuild != nil && len(missing) > 0 {
		if err := s.beforeBuild(ctx, staging, missing); err != nil {
			return err
		}
		missing = s.missing(names)
	}
	for i, names := range s.commands(missing) {
		folder := filepath.Join(staging, strconv.Itoa(i))
		if err := os.Mkdir(folder, 0o755); err != nil {
			return fmt.Errorf("creating the build directory: %w", err)
		}
		if err := s.build(ctx, out, folder, names); err != nil {
			return err
		}
	}
	return nil
}

// commands groups binaries into as few go build commands as possible. Go names a binary after its package
// directory, and one command cannot build two binaries with the same name.
func (s source) commands(names []Name) [][]Name {
	var commands [][]Name
	seen := map[string]int{}
	for _, name := range names {
		file := fileOf(s.programs[name])
		if seen[file] == len(commands) {
			commands = append(commands, nil)
		}
		commands[seen[file]] = append(commands[seen[file]], name)
		seen[file]++
	}
	return commands
}

// missing returns the binaries to build, without duplicates. If the sources can change, it returns all of them and
// lets go build decide which are stale.
func (s source) missing(names []Name) []Name {
	var missing []Name
	for _, name := range names {
		if !slices.Contains(missing, name) && (s.mutable || !executable(s.path(name))) {
			missing = append(missing, name)
		}
	}
	return missing
}

func printLine(out io.Writer, format string, args ...any) {
	// Failing to print progress must not fail the build.
	_, _ = fmt.Fprintf(out, format+"\n", args...)
}

func seconds(since time.Time) string { return fmt.Sprintf("%.0f s", time.Since(since).Seconds()) }

func executable(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && info.Mode().Perm()&0o100 != 0
}
