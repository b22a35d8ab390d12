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
	"encoding/json"
	"errors"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Action specifies how the proxy handles a request or response.
type Action struct {
	kind  kind
	code  int
	until <-chan struct{}
}

type kind int

const (
	pass kind = iota
	drop
	fail
	hold
)

var (
	// Pass forwards the request or response.
	Pass = Action{kind: pass}
	// Drop closes the client's connection. A dropped request never reaches the API server. With a dropped
	// response, the request takes effect without the client knowing.
	Drop = Action{kind: drop}
)

// Fail responds with a metav1.Status and the given HTTP status code, which must be at least 400.
func Fail(code int) Action { return Action{kind: fail, code: code} }

// Hold delays the request or response until the channel is closed.
func Hold(until <-chan struct{}) Action { return Action{kind: hold, until: until} }

func (a Action) passes() bool { return a.kind == pass }

var errDropped = errors.New("dropped")

// statusError is an error that holds the HTTP status code of a Fail action.
type statusError int

func (r statusError) Error() string { return http.StatusText(int(r)) }

// perform performs the action. It returns nil if the request or response should be forwarded.
func (a Action) perform(ctx context.Context) error {
	switch a.kind {
	case drop:
		return errDropped
	case fail:
		return statusError(a.code)
	case hold:
		select {
		case <-a.until:
		case <-ctx.Done(): // Closing the proxy also cancels ctx.
			return ctx.Err()
		}
	}
	return nil
}

// handleError writes an API server error response for a Fail action. For a Drop action or an unreachable upstream, it
// aborts the connection, as the client would see it without a proxy.
func handleError(w http.ResponseWriter, _ *http.Request, err error) {
	var code statusError
	if !errors.As(err, &code) {
		panic(http.ErrAbortHandler)
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(int(code))
	_ = json.NewEncoder(w).Encode(metav1.Status{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Status"},
		Status:   metav1.StatusFailure,
		Message:  "failed by the test's proxy",
		Reason:   apierrors.NewGenericServerResponse(int(code), "", schema.GroupResource{}, "", "", 0, false).Status().Reason,
		Code:     int32(code), //nolint:gosec // An HTTP status code.
	})
}
