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
	"path/filepath"
	"testing"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// Unless cni.exclusive is false, Cilium rewrites its file within milliseconds of any change in the directory. Pods then start
// without the plugin, however often the Keeper restores it.
func TestKeeperIsNotReadyIfTheEntryKeepsBeingRemoved(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	k := &Keeper{Dir: dir}
	look := func() { k.recordResult(k.repair()) }

	look()
	look()
	g.Expect(k.Steady()).To(Succeed(), "the entry was never removed")
	for range maxConsecutiveRepairs - 1 {
		write(t, path, plain)
		look()
		g.Expect(k.Ready()).To(MatchError(errRecentlyRestored), "the restored entry may be removed again")
	}
	write(t, path, plain)
	look()
	g.Expect(k.Chained()).To(BeTrue(), "the entry is restored, although only briefly")
	g.Expect(k.Ready()).To(MatchError(And(ContainSubstring(path), ContainSubstring("set cni.exclusive=false"))))
	write(t, path, plain)
	g.Expect(k.Ready()).To(MatchError(errRepeatedlyRemoved))
	look()
	look()
	g.Expect(k.Ready()).To(Succeed(), "the entry is no longer being removed")
	g.Expect(k.Steady()).To(Succeed())
	write(t, path, plain)
	g.Expect(k.Ready()).To(MatchError(ContainSubstring("is missing from " + path)))
	g.Expect(k.Steady()).NotTo(Succeed())
}

func TestKeeperLogsRepeatedRepairsOnce(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	lines := 0
	k := &Keeper{Dir: dir, Log: funcr.New(func(_, _ string) { lines++ }, funcr.Options{})}
	for range 10 {
		write(t, path, plain)
		k.recordResult("", ErrChanged)
		k.recordResult(k.repair())
	}
	g.Expect(lines).To(Equal(1))
}
