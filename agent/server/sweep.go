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
	"time"
)

// sweepInterval is how often sandboxes are looked for. Few are ever missed by a DEL, and
// what is left of one takes no more than a file.
const sweepInterval = 5 * time.Minute

// sweep detaches Pods whose sandbox is gone, at once and from time to time: the DEL came
// while no agent ran, and few runtimes ask for GC.
func (s *Server) sweep(ctx context.Context) {
	ticker := s.clock.NewTicker(sweepInterval)
	defer ticker.Stop()
	for {
		for _, a := range s.store.all() {
			if !gone(a.Netns) {
				continue
			}
			if err := s.del(ctx, a, "its sandbox is gone"); err != nil {
				s.Log.Error(err, "Cannot detach a Pod whose sandbox is gone", logValues(a)...)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C():
		}
	}
}

// gone says whether a network namespace is known to be removed. Where the agent does not
// see the folder that runtimes keep them in, nothing is known.
func gone(netns string) bool {
	if _, err := os.Stat(filepath.Dir(netns)); err != nil || !filepath.IsAbs(netns) {
		return false
	}
	_, err := os.Lstat(netns)
	return errors.Is(err, fs.ErrNotExist)
}
