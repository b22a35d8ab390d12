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

package failure

import (
	"errors"
	"net/http"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Retries is a transport that remembers whether the server last asked for a retry, as an overloaded API server does.
// client-go repeats such a request until it times out, and then reports only the timeout.
type Retries struct {
	next http.RoundTripper
	// code is the status of the last response if that had a Retry-After header, and otherwise 0.
	code atomic.Int64
}

// Wrap returns r, which sends its requests through next. Call it only once.
func (r *Retries) Wrap(next http.RoundTripper) http.RoundTripper {
	r.next = next
	return r
}

// WrappedRoundTripper lets client-go cancel requests.
func (r *Retries) WrappedRoundTripper() http.RoundTripper { return r.next }

// RoundTrip implements [http.RoundTripper].
func (r *Retries) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := r.next.RoundTrip(request)
	switch {
	case err != nil:
	case response.Header.Get("Retry-After") == "":
		r.code.Store(0)
	default:
		r.code.Store(int64(response.StatusCode))
	}
	return response, err
}

// Annotate adds the server's response to an error that ended the retries of a request.
func (r *Retries) Annotate(err error) error {
	code := int(r.code.Load())
	if err == nil || code == 0 {
		return err
	}
	return errors.Join(err, apierrors.NewGenericServerResponse(code, http.MethodGet, schema.GroupResource{}, "", "", 0, false))
}
