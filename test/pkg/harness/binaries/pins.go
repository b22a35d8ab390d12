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
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/semver"
)

// ownModule is this repository's module path.
const ownModule = "github.com/5spot/cluster-api-addon-provider-5spot"

// The modules whose versions decide what is built.
const (
	moduleKubernetes = "k8s.io/kubernetes"
	moduleEtcd       = "go.etcd.io/etcd/server/v3"
	moduleCAPI       = "sigs.k8s.io/cluster-api"
)

// source describes how to build the binaries of one Go module.
type source struct {
	module   string          // module directory
	target   string          // output directory
	assets   string          // directory of prebuilt binaries, which take precedence
	programs map[Name]string // main package of each binary
	ldflags  string
	versions string // description of the pinned versions
	// mutable is true if the sources can change, so that go build must run every time.
	mutable bool
	// beforeBuild, if set, runs before the missing binaries are built. Binaries that it installs are not built.
	beforeBuild func(ctx context.Context, staging string, missing []Name) error
	// step is the prefix of each progress line, such as "step 2 of 3: ".
	step string
	// progressInterval is the interval between progress lines.
	progressInterval time.Duration
}

// progressInterval keeps pauses in the output below 10 seconds.
const progressInterval = 8 * time.Second

// own returns the source of this repository's binaries.
func own(root string) source {
	return source{
		module: root,
		target: filepath.Join(root, "bin"),
		programs: map[Name]string{
			Manager: ownModule, Plugin: ownModule + "/cmd/kubectl-5spot", Cluster: ownModule + "/test/cmd/cluster", Demo: ownModule + "/test/cmd/demo", Run: ownModule + "/test/cmd/run",
			LinkOnce: ownModule + "/test/pkg/harness/cmd/linkonce", ClockedManager: ownModule + "/test/cmd/bench/clockedmanager",
		},
		ldflags:          "-s -w",
		mutable:          true,
		progressInterval: progressInterval,
	}
}

// ModuleDir returns the path of hack/binaries, from which callers can locate the files of the pinned modules.
func ModuleDir() (string, error) {
	root, err := Repository()
	if err != nil {
		return "", err
	}
	return filepath.Join(root, "hack", "binaries"), nil
}

// pinned returns the source of the binaries that hack/binaries/go.mod pins.
func pinned(root string) (source, error) {
	module := filepath.Join(root, "hack", "binaries")
	versions, err := requirements(module)
	if err != nil {
		return source{}, err
	}
	kubernetes, etcd, capi := versions[moduleKubernetes], versions[moduleEtcd], versions[moduleCAPI]
	if kubernetes == "" || etcd == "" || capi == "" {
		return source{}, fmt.Errorf("%s must require %s, %s and %s", module, moduleKubernetes, moduleEtcd, moduleCAPI)
	}
	key := fmt.Sprintf("kubernetes-%s-etcd-%s-capi-%s-%s-%s", kubernetes, etcd, capi, runtime.GOOS, runtime.GOARCH)
	programs := map[Name]string{
		Etcd: moduleEtcd, CAPICore: moduleCAPI + "/core", CAPIKubeadm: moduleCAPI + "/bootstrap/kubeadm", Clusterctl: moduleCAPI + "/cmd/clusterctl",
		CAPIControlPlane: moduleCAPI + "/controlplane/kubeadm", CAPIDev: moduleCAPI + "/test/infrastructure/docker",
	}
	for _, name := range []Name{KubeAPIServer, KubeControllerManager, KubeScheduler, Kubectl, Kubelet, KubeProxy, Kubeadm} {
		programs[name] = moduleKubernetes + "/cmd/" + string(name)
	}
	return source{
		module:   module,
		target:   filepath.Join(root, "bin", key),
		assets:   os.Getenv(assetsVariable),
		programs: programs,
		versions: fmt.Sprintf("Kubernetes %s and etcd %s", kubernetes, etcd),
		// The linker ignores -X flags for variables that a binary does not have.
		ldflags:          "-s -w" + versionFlags("k8s.io/component-base/version", kubernetes) + versionFlags("sigs.k8s.io/cluster-api/version", capi),
		progressInterval: progressInterval,
	}, nil
}

// requirements returns the versions that a module requires, by module path.
func requirements(module string) (map[string]string, error) {
	path := filepath.Join(module, "go.mod")
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("reading the pinned versions: %w", err)
	}
	file, err := modfile.Parse(path, data, nil)
	if err != nil {
		return nil, fmt.Errorf("reading the pinned versions: %w", err)
	}
	versions := map[string]string{}
	for _, require := range file.Require {
		versions[require.Mod.Path] = require.Mod.Version
	}
	return versions, nil
}

// versionFlags returns linker flags that set the version variables, as upstream builds do. Without them, the API server
// reports v0.0.0-master+$Format, which clients that compare versions reject.
func versionFlags(pkg, version string) string {
	minor := strings.TrimPrefix(semver.MajorMinor(version), semver.Major(version)+".")
	return fmt.Sprintf(" -X %[1]s.gitVersion=%[2]s -X %[1]s.gitMajor=%[3]s -X %[1]s.gitMinor=%[4]s",
		pkg, version, strings.TrimPrefix(semver.Major(version), "v"), minor)
}

// Repository returns the repository root. It searches upward from this file's compile-time path, and then from the
// working directory in case paths were trimmed or the repository has moved.
func Repository() (string, error) {
	var starts []string
	if _, file, _, ok := runtime.Caller(0); ok && filepath.IsAbs(file) {
		starts = append(starts, filepath.Dir(file))
	}
	if working, err := os.Getwd(); err == nil {
		starts = append(starts, working)
	}
	for _, start := range starts {
		for dir := start; ; dir = filepath.Dir(dir) {
			if _, err := os.Stat(filepath.Join(dir, "hack", "binaries", "go.mod")); err == nil {
				return dir, nil
			}
			if dir == filepath.Dir(dir) {
				break
			}
		}
	}
	return "", errors.New("hack/binaries/go.mod was not found: run this from within the repository")
}
