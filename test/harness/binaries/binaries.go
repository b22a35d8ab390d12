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

// Package binaries has the programs ready that tests and people run: those of a Kubernetes
// control plane and of Cluster API, and this repository's own.
//
// The module hack/binaries pins versions, and the Go toolchain does the rest: there is no
// container image. What was built is kept in bin/<versions>/ of this repository, so it is
// built once a version; a program that stands there is complete, because it was renamed into
// place. Several processes may ask at once: one builds, the others wait for it. People who
// wait for a first build get released programs where these can be had; see Prepare.
//
// KUBEBUILDER_ASSETS, where a person sets it, comes first for the programs that its
// folder holds.
package binaries

import (
	"context"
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

// Name is a program's file name.
type Name string

// The programs of a control plane, its nodes and Cluster API.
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
	Clusterctl            Name = "clusterctl"
)

// All returns the names of all programs that hack/binaries pins.
func All() []Name {
	return []Name{
		Etcd, KubeAPIServer, KubeControllerManager, KubeScheduler, Kubectl, Kubelet, KubeProxy, Kubeadm, CAPICore, CAPIKubeadm, Clusterctl,
	}
}

// The programs of this repository. They are as its sources are now, whenever asked for.
const (
	Manager  Name = "manager"
	Plugin   Name = "kubectl-5spot"
	Cluster  Name = "cluster"
	Demo     Name = "demo"
	Run      Name = "run"
	LinkOnce Name = "linkonce"
)

// Prepared is an environment variable for tests: this repository's programs were built a moment
// ago, and are taken as they are.
const Prepared = "PROGRAMS_PREPARED"

// linkOnceVariable has Go's flag for LinkOnce, where bin/ is new each time and Go's cache is not, as in CI.
const linkOnceVariable = "LINK_ONCE"

// assetsVariable names the folder of ready binaries that envtest uses as well.
const assetsVariable = "KUBEBUILDER_ASSETS"

// Dir tells where the programs are.
type Dir struct {
	own    source
	pinned source
}

// Path is the file of a program. Whether it exists was settled by Ensure for the
// names it was given.
func (d Dir) Path(name Name) string {
	if _, own := d.own.programs[name]; own {
		return d.own.path(name)
	}
	return d.pinned.path(name)
}

// Ensure builds what is missing of the named programs and returns where they are.
// Progress goes to out, a line at a time; where nothing has to be built it prints
// nothing. When ctx is done, the build is killed with all its processes.
func Ensure(ctx context.Context, out io.Writer, names ...Name) (Dir, error) {
	return prepare(ctx, out, Build, func(int, int) string { return "" }, names)
}

// Prepare is Ensure for a person who waits. Released programs come from where servers says,
// while Go compiles this repository's own; the others are built after that, since the
// processor is what a build waits for. Each line says which step it is of: make has taken the
// first, which is to compile what calls this.
func Prepare(ctx context.Context, out io.Writer, servers string, names ...Name) (Dir, error) {
	return prepare(ctx, out, servers, func(step, of int) string { return fmt.Sprintf("step %d of %d: ", step+1, of+1) }, names)
}

func prepare(ctx context.Context, out io.Writer, servers string, step func(step, of int) string, names []Name) (Dir, error) {
	root, err := Repository()
	if err != nil {
		return Dir{}, err
	}
	dir := Dir{own: own(root)}
	// Not os.Getenv, which go test takes for an input of the test.
	if _, prepared := syscall.Getenv(Prepared); prepared {
		dir.own.changes = false
	}
	if dir.pinned, err = pinned(root); err != nil {
		return Dir{}, err
	}
	released, err := releasesOf(root, servers)
	if err != nil {
		return Dir{}, err
	}
	var ours, others []Name
	for _, name := range names {
		if _, own := dir.own.programs[name]; own {
			ours = append(ours, name)
		} else {
			others = append(others, name)
		}
	}
	steps := min(len(ours), 1) + min(len(others), 1)
	dir.own.step, dir.pinned.step = step(1, steps), step(steps, steps)
	group, ctx := errgroup.WithContext(ctx)
	compiled := make(chan struct{})
	group.Go(func() error {
		defer close(compiled)
		return dir.own.ensure(ctx, out, ours)
	})
	dir.pinned.first = func(ctx context.Context, staging string, missing []Name) error {
		released.fetch(ctx, out, staging, dir.pinned.target, missing)
		<-compiled
		return ctx.Err()
	}
	group.Go(func() error { return dir.pinned.ensure(ctx, out, others) })
	return dir, group.Wait()
}

func (s source) path(name Name) string {
	if s.assets != "" {
		if path := filepath.Join(s.assets, string(name)); executable(path) {
			return path
		}
	}
	return filepath.Join(s.target, string(name))
}

// staging is the folder that a build has for itself.
func (s source) staging() string { return filepath.Join(s.target, ".build") }

func (s source) ensure(ctx context.Context, out io.Writer, names []Name) error {
	for _, name := range names {
		if _, known := s.programs[name]; !known {
			return fmt.Errorf("no program is called %q; known are %v", name, All())
		}
	}
	if len(s.missing(names)) == 0 {
		return nil
	}
	if err := os.MkdirAll(s.target, 0o755); err != nil {
		return fmt.Errorf("making the folder for binaries: %w", err)
	}
	unlock, err := s.lock(ctx, out)
	if err != nil {
		return err
	}
	defer unlock()
	// Whoever held the lock before may have built them, or was killed and left this folder.
	staging := s.staging()
	if err := os.RemoveAll(staging); err != nil {
		return fmt.Errorf("removing what an earlier build left: %w", err)
	}
	if err := os.Mkdir(staging, 0o755); err != nil {
		return fmt.Errorf("making a folder to build in: %w", err)
	}
	defer func() { _ = os.RemoveAll(staging) }()
	missing := s.missing(names)
	if s.first != nil && len(missing) > 0 {
		if err := s.first(ctx, staging, missing); err != nil {
			return err
		}
		missing = s.missing(names)
	}
	for i, names := range s.commands(missing) {
		folder := filepath.Join(staging, strconv.Itoa(i))
		if err := os.Mkdir(folder, 0o755); err != nil {
			return fmt.Errorf("making a folder to build in: %w", err)
		}
		if err := s.build(ctx, out, folder, names); err != nil {
			return err
		}
	}
	return nil
}

// commands shares programs out among go commands, one where it can be. Go names programs after
// the folders of their packages, and refuses to build two of one name at once.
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

// missing are the programs to build, each once. Only Go knows whether one is up to date
// whose sources change.
func (s source) missing(names []Name) []Name {
	var missing []Name
	for _, name := range names {
		if !slices.Contains(missing, name) && (s.changes || !executable(s.path(name))) {
			missing = append(missing, name)
		}
	}
	return missing
}

func say(out io.Writer, format string, args ...any) {
	// A progress line that cannot be written is no reason not to build.
	_, _ = fmt.Fprintf(out, format+"\n", args...)
}

func seconds(since time.Time) string { return fmt.Sprintf("%.0f s", time.Since(since).Seconds()) }

func executable(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && info.Mode().Perm()&0o100 != 0
}
