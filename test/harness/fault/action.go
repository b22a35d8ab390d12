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

// Action is what becomes of a request or an answer.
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
	// Pass lets it through.
	Pass = Action{kind: pass}
	// Drop cuts the client's connection. Dropped as a request it never goes upstream;
	// as an answer, what it asked for is done and the client does not know.
	Drop = Action{kind: drop}
)

// Fail answers with an HTTP status code of 400 or more and a metav1.Status instead.
func Fail(code int) Action { return Action{kind: fail, code: code} }

// Hold lets it through once until is closed.
func Hold(until <-chan struct{}) Action { return Action{kind: hold, until: until} }

func (a Action) passes() bool { return a.kind == pass }

var errDropped = errors.New("dropped")

// refusal is the status code that is answered instead.
type refusal int

func (r refusal) Error() string { return http.StatusText(int(r)) }

// carryOut waits as the action says, and returns nil where it passes.
func (a Action) carryOut(ctx context.Context) error {
	switch a.kind {
	case drop:
		return errDropped
	case fail:
		return refusal(a.code)
	case hold:
		select {
		case <-a.until:
		case <-ctx.Done(): // As it is when the proxy is closed.
			return ctx.Err()
		}
	}
	return nil
}

// failed answers a refusal as an API server does. Otherwise something was dropped, or the upstream cannot be
// reached: a client without the proxy would see its connection fail, so it sees the same here.
func failed(w http.ResponseWriter, _ *http.Request, err error) {
	var code refusal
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
