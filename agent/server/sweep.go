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
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

// sweepInterval is how often the agent looks for attachments whose sandbox was deleted. The interval
// can be long, because missed DEL requests are rare and each leaves only one small file behind.
const sweepInterval = 5 * time.Minute

// sweep cleans up the CNI attachments of deleted Pod sandboxes, at startup and then periodically. It
// is needed because a DEL is lost if no agent is running, and few container runtimes send GC requests.
func (s *Server) sweep(ctx context.Context) {
	ticker := s.clock.NewTicker(sweepInterval)
	defer ticker.Stop()
	for {
		s.detachDeletedSandboxes(ctx)
		select {
		case <-ctx.Done():
			return
		case <-ticker.C():
		}
	}
}

// detachDeletedSandboxes detaches every Pod whose network namespace is known to have been deleted.
func (s *Server) detachDeletedSandboxes(ctx context.Context) {
	attachments := s.store.all()
	keptByDir := map[string]int{}
	for _, a := range attachments {
		if _, err := os.Lstat(a.Netns); !errors.Is(err, fs.ErrNotExist) || !filepath.IsAbs(a.Netns) {
			continue
		}
		if dir := filepath.Dir(a.Netns); !showsSandboxes(dir, attachments) {
			keptByDir[dir]++
			continue
		}
		if err := s.del(ctx, a, "the Pod's network namespace no longer exists"); err != nil {
			s.Log.Error(err, "Failed to detach a Pod whose network namespace no longer exists", logValues(a)...)
		}
	}
	for dir, count := range keptByDir {
		s.Log.Info("Keeping attachments because no Pod network namespace is visible. If Pods are running on this node, check the agent's netns volume",
			"directory", dir, "attachments", count)
	}
}

// showsSandboxes reports whether dir contains the network namespace of at least one Pod. If it does
// not, the agent may have the wrong host directory mounted, so a missing namespace does not prove that
// its Pod was deleted.
func showsSandboxes(dir string, attachments []socket.Attachment) bool {
	entries, err := os.ReadDir(dir)
	return err == nil && slices.ContainsFunc(entries, func(entry fs.DirEntry) bool {
		path := filepath.Join(dir, entry.Name())
		return podNetnsName.MatchString(entry.Name()) ||
			slices.ContainsFunc(attachments, func(a socket.Attachment) bool { return a.Netns == path })
	})
}
