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

package install

import (
	"context"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

func TestKeepRestoresRemovedFiles(t *testing.T) {
	n := newNode(t)
	n.Expect(Install(n.Options)).To(Succeed())
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- Keep(ctx, n.Options) }()
	defer func() {
		cancel()
		n.Expect(<-ended).To(Succeed())
	}()

	n.write(n.Plugin, "version 2")
	n.Expect(os.Remove(n.conf(".aether-cni-entry"))).To(Succeed())
	n.Eventually(n.conf(".aether-cni-entry"), timeouts.Unit).Should(BeARegularFile())
	n.Expect(n.files()).To(HaveKeyWithValue("aether-cni", "version 1"), "an existing binary is not replaced")
	before := n.stats(n.conf(".aether-cni-entry"))

	n.Expect(os.Remove(n.binary())).To(Succeed())
	n.Eventually(n.binary(), timeouts.Unit).Should(BeARegularFile())
	n.Expect(n.files()).To(Equal(map[string]string{"aether-cni": "version 2", ".aether-cni-entry": entry}))
	n.Expect(n.stats(n.binary())[0].Mode & 0o7777).To(BeEquivalentTo(0o755))
	n.Expect(n.stats(n.conf(".aether-cni-entry"))).To(Equal(before))
}

func TestKeepLogsErrorOncePerOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNode(t)
		n.Expect(Install(n.Options)).To(Succeed())
		var failures atomic.Int32
		options := n.Options
		options.Log = funcr.New(func(_, line string) {
			if strings.Contains(line, "Failed to restore") {
				failures.Add(1)
			}
		}, funcr.Options{})
		go func() { _ = Keep(t.Context(), options) }()
		advanceFakeClock := func() {
			<-time.After(3 * restoreInterval)
			synctest.Wait()
		}
		for outage := range 2 {
			n.Expect(os.Remove(n.Plugin)).To(Succeed())
			n.Expect(os.Remove(n.binary())).To(Succeed())
			advanceFakeClock()
			n.Expect(failures.Load()).To(BeEquivalentTo(outage + 1))
			n.write(n.Plugin, "version 1")
			advanceFakeClock()
		}
	})
}
