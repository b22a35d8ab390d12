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

package conflist

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// Waiting fixes none of these problems, so Ready reports the file and the remedy at once.
func TestReadyFailsIfPodsWouldBypassThePlugin(t *testing.T) {
	multus := map[string]string{"10-n.conflist": chained, "00-multus.conf": `{"cniVersion":"0.3.1","name":"m","type":"multus"}`}
	both := []string{"bridge", agent.PluginType}
	for _, row := range []struct {
		name           string
		files          map[string]string
		programs       []string
		pods, attached bool
		want           error
		messages       []string
	}{
		{name: "the plugin is chained", files: map[string]string{"10-n.conflist": chained}, programs: both},
		{name: "the first file is a single-plugin configuration", files: multus, programs: both,
			want: ErrNotList, messages: []string{"00-multus.conf", "write a .conflist"}},
		{name: "no configuration, though there are Pods", pods: true, programs: both,
			want: ErrNone, messages: []string{"net.d", "set cniConfDir"}},
		{name: "no configuration yet", programs: both},
		{name: "malformed", files: map[string]string{"10-n.conflist": "{"}, programs: both,
			want: ErrMalformed, messages: []string{"10-n.conflist"}},
		{name: "wrong binary directory", files: map[string]string{"10-n.conflist": plain}, programs: both[1:],
			want: ErrElsewhere, messages: []string{"10-n.conflist", "bridge is not in", "bin", "set cniBinDir"}},
		{name: "wrong binary directory, plugin chained", files: map[string]string{"10-n.conflist": chained}, programs: both[1:], want: ErrElsewhere},
		{name: "binary directory looks wrong, but Pods were attached", files: map[string]string{"10-n.conflist": chained}, programs: both[1:], attached: true},
		{name: "the plugin binary is missing", files: map[string]string{"10-n.conflist": chained}, programs: both[:1], attached: true,
			want: errNoBinary, messages: []string{"bin/aether-cni is missing"}},
		{name: "no binary directory is mounted", files: map[string]string{"10-n.conflist": chained}},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			root := t.TempDir()
			k := &Keeper{
				Dir: filepath.Join(root, "net.d"), Bin: filepath.Join(root, "bin"),
				Pods: func() bool { return row.pods }, Attached: func() bool { return row.attached },
			}
			g.Expect(os.Mkdir(k.Dir, 0o755)).To(Succeed())
			for name, text := range row.files {
				write(t, filepath.Join(k.Dir, name), text)
			}
			for _, name := range row.programs {
				g.Expect(os.MkdirAll(k.Bin, 0o755)).To(Succeed())
				g.Expect(os.Symlink("/only/the/node/has/"+name, filepath.Join(k.Bin, name))).To(Succeed())
			}
			err := k.Ready()
			if row.want == nil {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(row.want))
			for _, text := range row.messages {
				g.Expect(err).To(MatchError(ContainSubstring(text)))
			}
			g.Expect(k.Steady()).To(MatchError(row.want), "the startup taint must stay too")
		})
	}
}

func TestReadyWaitsForTheFirstConfiguration(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	g.Expect(os.Remove(path)).To(Succeed())
	clock := clocktesting.NewFakeClock(time.Now())
	k := startKeeper(t, dir, func(k *Keeper) { k.Clock = clock })
	g.Eventually(clock.HasWaiters, timeouts.Unit).Should(BeTrue())
	clock.Step(firstConfigTimeout - time.Second)
	g.Expect(k.Ready()).To(Succeed())
	g.Expect(k.Steady()).To(MatchError(ErrNone))
	clock.Step(time.Second)
	g.Expect(k.Ready()).To(MatchError(ErrNone))
	write(t, path, chained)
	g.Expect(k.Ready()).To(Succeed(), "the Keeper is ready as soon as the entry exists")
}

// No Pod can start if the configuration names a binary that the runtime cannot find.
func TestKeeperDoesNotChainIfRuntimeCannotFindTheBinary(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	bin := t.TempDir()
	write(t, filepath.Join(bin, agent.PluginType), "")
	k := startKeeper(t, dir, func(k *Keeper) { k.Bin = bin })
	g.Eventually(k.logged, timeouts.Unit).Should(ConsistOf(ContainSubstring(ErrElsewhere.Error())))
	g.Expect(content(t, path)).To(Equal(plain))

	write(t, filepath.Join(bin, "bridge"), "")
	g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
	g.Eventually(k.Steady, timeouts.Unit, "5ms").Should(Succeed())
}
