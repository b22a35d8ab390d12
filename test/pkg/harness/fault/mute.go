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

package fault

import (
	"context"
	"io"
	"net/http"
	"sync/atomic"
)

// MuteWatches silences the open watches of a resource, such as "pods", as a broken tunnel can. The client gets no more
// events, and does not notice if the server closes the watch. Watches that start later are not affected. It returns the
// number of muted watches.
func (p *Proxy) MuteWatches(resource string) (muted int) {
	for key := range p.watches.Range {
		if open := key.(*watchBody); open.resource == resource {
			open.isMute.Store(true)
			muted++
		}
	}
	return muted
}

// watchBody is the response body of an open watch.
type watchBody struct {
	io.ReadCloser
	resource string
	// ended is closed when the request ends.
	ended  <-chan struct{}
	isMute atomic.Bool
}

// trackWatch makes a response available to MuteWatches if it is a watch.
func (p *Proxy) trackWatch(response *http.Response) {
	request := Describe(response.Request)
	if request.Verb != "watch" {
		return
	}
	ctx := response.Request.Context()
	body := &watchBody{ReadCloser: response.Body, resource: request.Resource, ended: ctx.Done()}
	response.Body = body
	p.watches.Store(body, nil)
	context.AfterFunc(ctx, func() { p.watches.Delete(body) })
}

func (b *watchBody) Read(into []byte) (int, error) {
	n, err := b.ReadCloser.Read(into)
	if b.isMute.Load() {
		<-b.ended
		return 0, context.Canceled
	}
	return n, err
}
