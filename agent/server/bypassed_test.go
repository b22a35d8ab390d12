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

package server

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

func TestPodsThatStartedBeforeThePluginAreCounted(t *testing.T) {
	g := NewWithT(t)
	netns, s := t.TempDir(), &Server{Dir: t.TempDir(), Log: logr.Discard()}
	begun := func(name string, ago time.Duration) string {
		path := filepath.Join(netns, name)
		g.Expect(os.WriteFile(path, nil, 0o600)).To(Succeed())
		at := time.Now().Add(-ago)
		g.Expect(os.Chtimes(path, at, at)).To(Succeed())
		return path
	}
	g.Expect(s.Bypassed(netns)).To(BeZero())
	begun("cni-0d8a4a3c-6f0e-4c3b-9a53-0f3a1f6f2b11", time.Hour) // named by containerd
	begun("5b1f2a52-3c55-4a0e-8d1a-2f6f3f1f9c01", time.Hour)     // named by CRI-O
	begun("cni-7c0ed7f4-92f5-4a4b-8a9e-cf1c3c4f8a77", time.Second)
	begun("vpn", time.Hour)
	r, err := openStore(s.Dir, s.Log)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(r.put(socket.Attachment{
		ContainerID: "a", IfName: "eth0", Netns: begun("cni-11111111-2222-3333-4444-555555555555", time.Hour),
	})).To(Succeed())
	g.Expect(s.Bypassed(netns)).To(Equal(2))
	g.Expect(s.Bypassed(filepath.Join(netns, "nowhere"))).To(BeZero())
}
