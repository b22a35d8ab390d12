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

// record keeps attachments, a file each. There is no copy in memory that could differ.
type store struct {
	dir   string
	log   logr.Logger
	locks [256]sync.Mutex
}

func openStore(dir string, log logr.Logger) (*store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("making the folder of attachments: %w", err)
	}
	s := &store{dir: dir, log: log}
	// An agent that was killed while it wrote leaves these.
	for _, file := range s.files(".*.json*") {
		log.Info("Removing a record that was never finished", "file", file, "removed", os.Remove(file) == nil)
	}
	return s, nil
}

func (s *store) files(pattern string) []string {
	names, err := fs.Glob(os.DirFS(s.dir), pattern)
	if err != nil {
		panic(err) // It says that the pattern is malformed, and nothing else.
	}
	for i, name := range names {
		names[i] = filepath.Join(s.dir, name)
	}
	return names
}

// key identifies an attachment in a form that any file system takes, whatever characters
// the runtime has put into the container ID.
func attachmentKey(a socket.Attachment) [sha256.Size]byte {
	return sha256.Sum256(fmt.Appendf(nil, "%q %q", a.ContainerID, a.IfName))
}

func (s *store) path(a socket.Attachment) string {
	return filepath.Join(s.dir, fmt.Sprintf("%x.json", attachmentKey(a)))
}

// lock keeps others from the attachment until unlock is called: a runtime that lost patience
// with an ADD sends the DEL while the ADD still runs. Few attachments share a lock.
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
		return fmt.Errorf("forgetting the attachment: %w", err)
	}
	return nil
}

// get finds the attachment with the container ID and the interface of a.
func (s *store) get(a socket.Attachment) (socket.Attachment, bool) { return s.read(s.path(a)) }

// all are the attachments on record, in no order.
func (s *store) all() []socket.Attachment {
	var list []socket.Attachment
	for _, file := range s.files("*.json") {
		if a, ok := s.read(file); ok {
			list = append(list, a)
		}
	}
	return list
}

// read removes a file that is no record of ours: it would be found broken for ever.
func (s *store) read(file string) (socket.Attachment, bool) {
	data, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return socket.Attachment{}, false
	}
	if err != nil {
		s.log.Error(err, "Cannot read the record of an attachment")
		return socket.Attachment{}, false
	}
	var a socket.Attachment
	err = json.Unmarshal(data, &a)
	if err == nil && s.path(a) != file {
		err = errors.New("its name and its content differ")
	}
	if err != nil {
		s.log.Error(err, "Removing a broken record of an attachment", "file", file, "removed", os.Remove(file) == nil)
		return socket.Attachment{}, false
	}
	return a, true
}
