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

package onepass

import (
	"bytes"
	"io"
	"sync"

	"github.com/go-json-experiment/json/jsontext"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
)

// sharedBody is the body of a watch as client-go sees it. It blocks until the watcher has released it, and then
// continues after the last event that the watcher has decoded.
type sharedBody struct {
	source io.ReadCloser
	// undecoded has the bytes that the watcher has read after that event.
	undecoded bytes.Buffer
	released  chan struct{}
}

func (b *sharedBody) Read(p []byte) (int, error) {
	<-b.released
	if b.undecoded.Len() > 0 {
		return b.undecoded.Read(p)
	}
	return b.source.Read(p)
}

func (b *sharedBody) Close() error { return b.source.Close() }

// watcher delivers the events that it can decode, and then those of client-go's watcher.
type watcher struct {
	standard watch.Interface
	events   chan watch.Event
	stopped  chan struct{}
	stopOnce sync.Once
}

func startWatcher(kind Kind, gvk schema.GroupVersionKind, body *sharedBody, standard watch.Interface) *watcher {
	w := &watcher{standard: standard, events: make(chan watch.Event), stopped: make(chan struct{})}
	go func() {
		defer close(w.events)
		w.sendPlainEvents(kind, gvk, body)
		close(body.released)
		for event := range standard.ResultChan() {
			w.send(event)
		}
	}()
	return w
}

// sendPlainEvents returns at the first other event, at the end of the stream, or after Stop.
func (w *watcher) sendPlainEvents(kind Kind, gvk schema.GroupVersionKind, body *sharedBody) {
	decoder := jsontext.NewDecoder(io.TeeReader(body.source, &body.undecoded))
	for {
		event, isPlain := kind.decodeEvent(decoder, gvk)
		if !isPlain {
			return
		}
		body.undecoded.Next(body.undecoded.Len() - len(decoder.UnreadBuffer()))
		if !w.send(event) {
			return
		}
	}
}

// send returns false if the watcher was stopped.
func (w *watcher) send(event watch.Event) bool {
	select {
	case w.events <- event:
		return true
	case <-w.stopped:
		return false
	}
}

func (w *watcher) ResultChan() <-chan watch.Event { return w.events }

// Stop closes the response, which ends a blocked read.
func (w *watcher) Stop() {
	w.stopOnce.Do(func() {
		close(w.stopped)
		w.standard.Stop()
	})
}
