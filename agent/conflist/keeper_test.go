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
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// A test that waited as long as Recheck would pass even if the Keeper missed a file change.
func TestRecheckTakesLongerThanTestsWait(t *testing.T) {
	NewWithT(t).Expect(Recheck).To(BeNumerically(">", timeouts.Unit))
}

// rests is a real clock that counts how many times the Keeper has started to wait.
type rests struct {
	clock.RealClock
	n atomic.Int64
}

func (r *rests) NewTimer(d time.Duration) clock.Timer {
	r.n.Add(1)
	return r.RealClock.NewTimer(d)
}

// kept is a running Keeper with its recorded output.
type kept struct {
	*Keeper
	rests     rests
	reasserts atomic.Int64

	mu   sync.Mutex
	logs []string
}

// startKeeper runs a Keeper until the test ends.
func startKeeper(t *testing.T, dir string, more func(*Keeper)) *kept {
	t.Helper()
	k := &kept{}
	k.Keeper = &Keeper{
		Dir: dir,
		Log: funcr.New(func(_, line string) {
			k.mu.Lock()
			defer k.mu.Unlock()
			k.logs = append(k.logs, line)
		}, funcr.Options{}),
		Clock:      &k.rests,
		Reasserted: func() { k.reasserts.Add(1) },
	}
	if more != nil {
		more(k.Keeper)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- k.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		NewWithT(t).Eventually(ended, timeouts.Unit).Should(Receive(BeNil()))
	})
	return k
}

func (k *kept) logged() []string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return append([]string(nil), k.logs...)
}

// hasChecked reports whether the Keeper has finished its first check.
func (k *kept) hasChecked() bool { return k.rests.n.Load() > 0 }

func TestKeeperRestoresTheEntryAfterAnOverwrite(t *testing.T) {
	const fancy = `{"type":"aether-cni", "kept": 1.0}`
	steps := func(writes ...func(path string)) func(string) {
		return func(path string) {
			for _, write := range writes {
				write(path)
				time.Sleep(debounceDelay * 3 / 2) // Long enough for the Keeper to check the partial file.
			}
		}
	}
	for _, row := range []struct {
		name  string
		strip func(path string)
	}{
		{"overwritten in place", func(path string) { _ = os.WriteFile(path, []byte(plain), 0o644) }},
		{"replaced by a rename", func(path string) {
			_ = os.WriteFile(path+".tmp", []byte(plain), 0o644)
			_ = os.Rename(path+".tmp", path)
		}},
		{"written in several steps", steps(
			func(path string) { _ = os.Truncate(path, 0) },
			func(path string) { _ = os.WriteFile(path, []byte(plain[:10]), 0o644) },
			func(path string) { _ = os.WriteFile(path, []byte(plain[:30]), 0o644) },
			func(path string) { _ = os.WriteFile(path, []byte(plain), 0o644) },
		)},
		{"removed and recreated", steps(
			func(path string) { _ = os.Remove(path) },
			func(path string) { _ = os.WriteFile(path, []byte(plain), 0o644) },
		)},
		{"directory replaced", steps(
			func(path string) { _ = os.Rename(filepath.Dir(path), filepath.Dir(path)+".old") },
			func(path string) { _ = os.Mkdir(filepath.Dir(path), 0o755) },
			func(path string) { _ = os.WriteFile(path, []byte(plain), 0o644) },
		)},
	} {
		t.Run("another writer's conflist "+row.name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			dir, path := newConfDir(t)
			g.Expect(Edit(path, func(data []byte) ([]byte, error) { return Chain(data, []byte(fancy)) })).To(BeTrue())
			k := startKeeper(t, dir, nil)
			g.Eventually(k.hasChecked, timeouts.Unit, "5ms").Should(BeTrue())
			g.Expect(k.Chained()).To(BeTrue())
			g.Expect(k.reasserts.Load()).To(BeZero())

			row.strip(path)
			g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
			g.Expect(content(t, path)).To(Equal(strings.Replace(plain, "}]", "},"+fancy+"]", 1)))
			g.Eventually(k.reasserts.Load, timeouts.Unit).Should(BeEquivalentTo(1))
			g.Consistently(k.reasserts.Load, minRepairInterval*3/2).Should(BeEquivalentTo(1))
			g.Expect(names(t, dir)).To(ConsistOf("10-n.conflist"))
		})
	}
}

func TestKeeperIgnoresInvalidEntryFileAndLogsOnce(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	durable := filepath.Join(dir, agent.EntryFile)
	write(t, durable, `{"type":"bridge"}`)
	before := stat(t, path)
	k := startKeeper(t, dir, nil)
	g.Eventually(k.logged, timeouts.Unit).Should(ConsistOf(And(ContainSubstring(ErrEntry.Error()), ContainSubstring(durable))))
	// Each change in the directory causes another check, but no further log line.
	for range 10 {
		write(t, filepath.Join(dir, "other"), "x")
		time.Sleep(debounceDelay * 3 / 2)
	}
	g.Expect(k.logged()).To(HaveLen(1))
	g.Expect(stat(t, path)).To(Equal(before))
	g.Expect(k.Chained()).To(BeFalse())

	write(t, durable, ours+"\n")
	g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
	g.Expect(content(t, path)).To(Equal(chained))
}

func TestKeeperLeavesUnusableConfigsUnchanged(t *testing.T) {
	for _, row := range []struct{ name, file, text, why string }{
		{"malformed JSON", "10-n.conflist", "{", ErrMalformed.Error()},
		{"empty plugin list", "10-n.conflist", `{"name":"n","plugins":[]}`, ErrNoPlugins.Error()},
		{"a single plugin", "10-n.conf", `{"name":"n","type":"bridge"}`, ErrNotList.Error()},
		{"missing directory", "", "", "no such file or directory"},
		{"empty directory", ".aether-cni-entry", ours, ErrNone.Error()},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			dir := filepath.Join(t.TempDir(), "cni", "net.d")
			path := filepath.Join(dir, row.file)
			var filesBefore []string
			if row.file != "" {
				g.Expect(os.MkdirAll(dir, 0o755)).To(Succeed())
				write(t, path, row.text)
				filesBefore = names(t, dir)
			}
			k := startKeeper(t, dir, nil)
			g.Eventually(k.logged, timeouts.Unit).Should(ContainElement(ContainSubstring(row.why)))
			lines := len(k.logged())
			g.Consistently(k.logged, minRepairInterval*3/2).Should(HaveLen(lines))
			g.Expect(k.Chained()).To(BeFalse())
			if row.file == "" {
				g.Expect(filepath.Dir(dir)).NotTo(BeADirectory())
				g.Expect(os.MkdirAll(dir, 0o755)).To(Succeed())
			} else {
				g.Expect(names(t, dir)).To(Equal(filesBefore))
				g.Expect(content(t, path)).To(Equal(row.text))
			}

			// The Keeper is still running, and chains the plugin once the configuration is valid.
			write(t, filepath.Join(dir, agent.EntryFile), ours)
			if row.file == "10-n.conf" {
				g.Expect(os.Remove(path)).To(Succeed())
			}
			write(t, filepath.Join(dir, "10-n.conflist"), plain)
			g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
		})
	}
}

func TestKeeperFollowsTheActiveConfig(t *testing.T) {
	t.Run("a new conflist that sorts earlier", func(t *testing.T) {
		g := NewWithT(t)
		dir, path := newConfDir(t)
		write(t, path, chained)
		later := filepath.Join(dir, "20-later.conflist")
		write(t, later, plain)
		before := []any{stat(t, path), stat(t, later)}
		k := startKeeper(t, dir, nil)
		g.Eventually(k.hasChecked, timeouts.Unit, "5ms").Should(BeTrue())

		write(t, filepath.Join(dir, "05-new.conflist"), newer)
		g.Expect(k.Chained()).To(BeFalse())
		g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
		g.Expect(content(t, filepath.Join(dir, "05-new.conflist"))).To(Equal(strings.Replace(newer, "}]", "},"+ours+"]", 1)))
		g.Expect([]any{stat(t, path), stat(t, later)}).To(Equal(before))
	})
}

// A directory that is still open or mounted elsewhere emits no event when it is removed.
func TestKeeperWatchesRecreatedDirectory(t *testing.T) {
	g := NewWithT(t)
	dir := filepath.Join(t.TempDir(), "net.d")
	g.Expect(os.Mkdir(dir, 0o755)).To(Succeed())
	held, err := os.Open(dir)
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { g.Expect(held.Close()).To(Succeed()) }()
	k := startKeeper(t, dir, nil)
	g.Eventually(k.hasChecked, timeouts.Unit, "5ms").Should(BeTrue())

	g.Expect(os.Remove(dir)).To(Succeed())
	g.Expect(os.Mkdir(dir, 0o755)).To(Succeed())
	time.Sleep(3 * debounceDelay) // Let the Keeper process these events first, so that only a new watch can see the next writes.
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	write(t, filepath.Join(dir, "10-n.conflist"), plain)
	g.Eventually(k.Chained, timeouts.Unit, "5ms").Should(BeTrue())
}

// Another process removes the entry as soon as it appears.
func TestKeeperRateLimitsRepairs(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	k := startKeeper(t, dir, nil)
	const rounds = repairLogLimit
	began := time.Now()
	for range rounds {
		g.Eventually(k.Chained, timeouts.Unit, "1ms").Should(BeTrue())
		write(t, path, plain)
	}
	g.Expect(time.Since(began)).To(BeNumerically(">=", (rounds-1)*minRepairInterval), "repairs are rate-limited")
	g.Eventually(k.Chained, timeouts.Unit, "1ms").Should(BeTrue())
	g.Eventually(k.reasserts.Load, timeouts.Unit).Should(BeEquivalentTo(rounds + 1))
	g.Expect(k.logged()).To(HaveLen(repairLogLimit))
	g.Expect(k.logged()[repairLogLimit-1]).To(ContainSubstring("keeps removing"))
}

// A change to a symlink's target emits no event.
func TestKeeperResyncsEveryMinute(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	target := filepath.Join(t.TempDir(), "real")
	write(t, target, chained)
	g.Expect(os.Remove(path)).To(Succeed())
	g.Expect(os.Symlink(target, path)).To(Succeed())
	clock := clocktesting.NewFakeClock(time.Now())
	k := startKeeper(t, dir, func(k *Keeper) { k.Clock = clock })
	g.Eventually(clock.HasWaiters, timeouts.Unit).Should(BeTrue())

	write(t, target, plain)
	clock.Step(Recheck - time.Second)
	g.Consistently(k.Chained, "200ms").Should(BeFalse())
	clock.Step(time.Second)
	g.Eventually(k.Chained, timeouts.Unit).Should(BeTrue())
	g.Expect(os.Readlink(path)).To(Equal(target))
}

func TestKeeperIgnoresEventsOfItsOwnTemporaryFiles(t *testing.T) {
	g := NewWithT(t)
	dir, path := newConfDir(t)
	write(t, filepath.Join(dir, agent.EntryFile), ours)
	var attempts atomic.Int64
	beforeExchange(t, func(int) error {
		attempts.Add(1)
		return os.ErrPermission
	})
	k := startKeeper(t, dir, nil)
	g.Eventually(attempts.Load, timeouts.Unit).Should(BeEquivalentTo(1))
	g.Consistently(attempts.Load, 5*debounceDelay).Should(BeEquivalentTo(1))
	g.Expect(content(t, path)).To(Equal(plain))
	g.Expect(k.logged()).To(ConsistOf(ContainSubstring("permission denied")))
}
