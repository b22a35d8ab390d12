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

package app

import (
	"net"
	"path/filepath"
	"testing"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

// A port conflict is fatal for the probes, but only disables the metrics.
func TestAgentFailsOnlyIfProbePortIsInUse(t *testing.T) {
	g := NewWithT(t)
	other, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).NotTo(HaveOccurred())
	taken := other.Addr().String()
	var lines []string
	a := &Agent{
		Config: &rest.Config{Host: taken}, Node: "a", Pod: "a", Socket: filepath.Join(t.TempDir(), "cni.sock"),
		HealthAddress: taken, MetricsAddress: taken, Log: funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{}),
	}
	g.Expect(a.Run(t.Context())).To(MatchError(ContainSubstring("address already in use; if another process on the node uses that port, set healthPort")))
	g.Expect(lines).To(ConsistOf(ContainSubstring("set metricsPort")))
	g.Expect(a.metricsAddress(t.Context())).To(Equal("0"))
	g.Expect(other.Close()).To(Succeed())
	g.Expect(a.metricsAddress(t.Context())).To(Equal(taken))
}

func TestHostDir(t *testing.T) {
	g := NewWithT(t)
	g.Expect(hostDir("/proc", "/node/proc")).To(Equal(conflist.Folder{Name: "/node/proc", Root: "/"}))
	g.Expect(hostDir(t.TempDir(), "/none")).To(Equal(conflist.Folder{Name: "/none"}))
}
