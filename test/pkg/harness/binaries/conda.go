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
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"
)

// Conda is the value of Prepare's servers argument that requires the servers from conda-forge. Prepare fails if it
// cannot fetch them.
const Conda = "conda"

// conda-forge does not have the versions that hack/binaries pins.
const (
	condaKubernetes, condaEtcd = "1.34.3", "3.4.16"
	condaVersions              = "Kubernetes " + condaKubernetes + " and etcd " + condaEtcd + " from conda-forge"
)

var (
	// essentials are the binaries that decide the origin of the servers: conda-forge is used only if the pinned version
	// of one of them is missing, or if SERVERS requests it. The binaries for real nodes then come from conda-forge too,
	// because a kubelet must not be newer than its API server.
	essentials    = []Name{Etcd, KubeAPIServer, KubeControllerManager, Kubectl}
	condaBinaries = slices.Concat(essentials, []Name{KubeScheduler, Kubelet, KubeProxy, Kubeadm})
)

func isEssential(name Name) bool { return slices.Contains(essentials, name) }

// condaDir returns the directory for the binaries from conda-forge, or "" if they should not be used.
func (s source) condaDir(servers string) string {
	isExcluded := s.assets != "" || servers == Build || servers == Download
	isNeeded := servers == Conda || len(s.missing(essentials)) > 0
	if isExcluded || !isNeeded {
		return ""
	}
	return filepath.Join(filepath.Dir(s.target), "conda-forge-kubernetes-"+condaKubernetes+"-etcd-"+condaEtcd)
}

func isInstalled(dir string) bool { return dir != "" && executable(filepath.Join(dir, string(Etcd))) }

// fetchFromConda creates dir with all of condaBinaries, or prints why it cannot. It does nothing if dir is "" or
// already has them.
func fetchFromConda(ctx context.Context, out io.Writer, dir string) {
	if dir == "" || isInstalled(dir) {
		return
	}
	if _, err := exec.LookPath("micromamba"); err != nil {
		printLine(out, "micromamba is not on the PATH, so the servers cannot be taken from conda-forge")
		return
	}
	printLine(out, "fetching %s", condaVersions)
	if err := runMicromamba(ctx, out, dir); err != nil {
		printLine(out, "cannot use conda-forge: %v", err)
	}
}

func runMicromamba(ctx context.Context, out io.Writer, dir string) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	work, err := os.MkdirTemp(filepath.Dir(dir), ".conda-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(work) }()
	prefix, staging, started := filepath.Join(work, "env"), filepath.Join(work, "bin"), time.Now()
	ended := make(chan error)
	go func() {
		output, err := exec.CommandContext(ctx, "micromamba", "create", "--yes", "--quiet", "--root-prefix", filepath.Join(work, "root"), "--prefix", prefix,
			"--override-channels", "--channel", "conda-forge",
			"kubernetes-server="+condaKubernetes, "kubernetes-node="+condaKubernetes, "kubernetes-client="+condaKubernetes, "etcd="+condaEtcd).CombinedOutput()
		if err != nil {
			err = fmt.Errorf("micromamba: %w: %s", err, bytes.TrimSpace(output))
		}
		ended <- err
	}()
	for running := true; running; {
		select {
		case err = <-ended:
			running = false
		case <-time.After(progressInterval):
			printLine(out, "fetching from conda-forge: %s", seconds(started))
		}
	}
	if err = cmp.Or(err, os.Mkdir(staging, 0o755)); err != nil {
		return err
	}
	for _, name := range condaBinaries {
		if err := os.Rename(filepath.Join(prefix, "bin", string(name)), filepath.Join(staging, string(name))); err != nil {
			return err
		}
	}
	return os.Rename(staging, dir)
}
