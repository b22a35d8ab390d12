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

package doctest_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"testing/fstest"

	. "github.com/onsi/gomega"
)

// The stubs keep a host's state in files below the working directory. Each rejects what the real program rejects.
const (
	// rmStub calls the real rm, whose path is in RM, but only for files of the host.
	rmStub = `
for arg; do
	case $arg in /* | *..*) echo "rm: $arg is outside the host" && exit 1 ;; esac
done
exec "$RM" "$@"`

	systemctlStub = `
[ "$2" = k0sworker ] && [ -e installed ] || { echo "Unit $2.service not loaded." && exit 5; }
case $1 in
start) : >running ;;
stop) rm -f running ;;
*) echo "unknown command $1" && exit 1 ;;
esac`

	// k0sStub stores the data directory in the file "installed". As with k0s, stopping the service ends no Pod.
	k0sStub = `
data=./var/lib/k0s
for arg; do
	case $arg in --data-dir=*) data=${arg#*=} ;; esac
done
case $1 in
install)
	[ ! -e installed ] || { echo "failed to install service: Init already exists" && exit 1; }
	echo "$data" >installed && : >"$data/kubelet.conf" && : >pods ;;
reset)
	[ ! -e running ] || { echo "k0s seems to be running, please stop k0s before reset" && exit 1; }
	read -r used <installed && rm installed || exit 1
	[ "$used" = "$data" ] || { echo "errors occurred during clean-up" && exit 1; }
	rm -f "$data/kubelet.conf" pods ;;
*) echo "unknown command $1" && exit 1 ;;
esac`

	kubeadmStub = `
kubeconfig=etc/kubernetes/kubelet.conf
case $* in
join)
	[ ! -e $kubeconfig ] || { echo "$kubeconfig already exists" && exit 1; }
	: >$kubeconfig && : >pods ;;
"reset --force") rm -f $kubeconfig pods ;;
*) echo "unknown command $*" && exit 1 ;;
esac`
)

// absolutePath matches the slash that starts a path, and the character before it.
var absolutePath = regexp.MustCompile(`(^|[^\w*.])/`)

// fakeHost is a directory that stands for a host's root. Its commands find only stubs, so they cannot reset this computer.
type fakeHost struct {
	*WithT
	t         *testing.T
	root, bin string
}

// newFakeHost returns a host that has neither k0s nor kubeadm.
func newFakeHost(t *testing.T) fakeHost {
	h := fakeHost{WithT: NewWithT(t), t: t, root: t.TempDir(), bin: t.TempDir()}
	h.addProgram("rm", rmStub)
	h.addProgram("systemctl", systemctlStub)
	return h
}

func (h fakeHost) addProgram(name, script string) {
	h.Expect(os.WriteFile(filepath.Join(h.bin, name), []byte("#!/bin/sh"+script), 0o755)).To(Succeed())
}

func (h fakeHost) addFiles(names ...string) {
	for _, name := range names {
		h.Expect(os.CopyFS(h.root, fstest.MapFS{name: {}})).To(Succeed())
	}
}

func (h fakeHost) path(name string) string { return filepath.Join(h.root, name) }

// run runs commands until one fails, as k0smotron does. Absolute paths refer to the host's root.
func (h fakeHost) run(commands ...string) error {
	rm, err := exec.LookPath("rm")
	h.Expect(err).NotTo(HaveOccurred())

	for _, command := range commands {
		shell := exec.CommandContext(h.t.Context(), "/bin/sh", "-ec", absolutePath.ReplaceAllString(command, "$1./"))
		shell.Dir = h.root
		shell.Env = []string{"PATH=" + h.bin, "RM=" + rm}
		if out, err := shell.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w: %s", command, err, out)
		}
	}
	return nil
}
