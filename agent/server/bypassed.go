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
	"regexp"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
)

// podNetnsName matches the names that containerd and CRI-O give to Pod network namespaces. The same
// directory can also hold namespaces that an administrator created.
var podNetnsName = regexp.MustCompile(`^(cni-)?[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// sandboxSetupTimeout is the time allowed between the creation of a Pod's network namespace and the
// call to aether-cni. Younger namespaces are not counted as bypassing Aether.
const sandboxSetupTimeout = 30 * time.Second

// Bypassed counts the Pod network namespaces in the directory netns for which the agent has recorded
// no CNI ADD request. These usually belong to Pods that started before aether-cni was installed.
func (s *Server) Bypassed(netns string) int {
	namespaces, err := os.ReadDir(netns)
	if err != nil {
		return 0
	}

	attached := map[string]bool{}
	for _, a := range (&store{dir: s.Dir, log: s.Log}).all() {
		attached[filepath.Base(a.Netns)] = true
	}

	n := 0
	for _, namespace := range namespaces {
		if attached[namespace.Name()] || !podNetnsName.MatchString(namespace.Name()) {
			continue
		}
		if info, err := namespace.Info(); err == nil && time.Since(info.ModTime()) > sandboxSetupTimeout {
			n++
		}
	}
	return n
}

// AttachedSandboxes returns the IDs of the Pod sandboxes for which the agent has recorded a CNI ADD request.
func (s *Server) AttachedSandboxes() []string {
	return lists.Map((&store{dir: s.Dir, log: s.Log}).all(), func(a socket.Attachment) string { return a.ContainerID })
}
