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
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/go-logr/logr"
	"github.com/google/renameio/v2"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

// store persists CNI attachments (the Pod interfaces that the agent has set up), one file each. It has
// no in-memory cache that could become stale.
type store struct {
	dir   string
	log   logr.Logger
	locks [256]sync.Mutex
}

func openStore(dir string, log logr.Logger) (*store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("creating the attachments directory: %w", err)
	}
	s := &store{dir: dir, log: log}
	// Remove temporary files left by an agent that was killed during a write.
	for _, file := range s.files(".*.json*") {
		log.Info("Removing a partially written attachment record", "file", file, "removed", os.Remove(file) == nil)
	}
	return s, nil
}

func (s *store) files(pattern string) []string {
	names, err := fs.Glob(os.DirFS(s.dir), pattern)
	if err != nil {
		panic(err) // Glob fails only for a malformed pattern, which is a programming error.
	}
	for i, name := range names {
		names[i] = filepath.Join(s.dir, name)
	}
	return names
}

// attachmentKey hashes the container ID and interface name. The hash gives a safe file name regardless
// of the characters in the container ID.
func attachmentKey(a socket.Attachment) [sha256.Size]byte {
	return sha256.Sum256(fmt.Appendf(nil, "%q %q", a.ContainerID, a.IfName))
}

func (s *store) path(a socket.Attachment) string {
	return filepath.Join(s.dir, fmt.Sprintf("%x.json", attachmentKey(a)))
}

// lock serializes operations on an attachment until unlock is called. This is needed because a
// container runtime that times out on an ADD sends a DEL while the ADD is still running. Attachments
// are spread over a fixed number of mutexes.
func (s *store) lock(a socket.Attachment) (unlock func()) {
	lock := &s.locks[attachmentKey(a)[0]]
	lock.Lock()
	return lock.Unlock
}

func (s *store) put(a socket.Attachment) error {
	data, err := json.Marshal(a)
	if err == nil {
		err = renameio.WriteFile(s.path(a), data, 0o600, renameio.WithTempDir(s.dir))
	}
	if err != nil {
		return fmt.Errorf("recording the attachment: %w", err)
	}
	return nil
}

func (s *store) remove(a socket.Attachment) error {
	if err := os.Remove(s.path(a)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("deleting the attachment record: %w", err)
	}
	return nil
}

// get returns the recorded attachment with the same container ID and interface name as a.
func (s *store) get(a socket.Attachment) (socket.Attachment, bool) { return s.read(s.path(a)) }

// all returns the recorded attachments in no particular order.
func (s *store) all() []socket.Attachment {
	var list []socket.Attachment
	for _, file := range s.files("*.json") {
		if a, ok := s.read(file); ok {
			list = append(list, a)
		}
	}
	return list
}

// read returns the attachment stored in file. It deletes a corrupt file, which would otherwise be
// reported on every read.
func (s *store) read(file string) (socket.Attachment, bool) {
	data, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return socket.Attachment{}, false
	}
	if err != nil {
		s.log.Error(err, "Failed to read an attachment record")
		return socket.Attachment{}, false
	}

	var a socket.Attachment
	err = json.Unmarshal(data, &a)
	if err == nil && s.path(a) != file {
		err = errors.New("the file name does not match the attachment in the file")
	}
	if err != nil {
		s.log.Error(err, "Removing a corrupt attachment record", "file", file, "removed", os.Remove(file) == nil)
		return socket.Attachment{}, false
	}
	return a, true
}
