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

// Package readiness answers the kubelet's probes of the agent.
package readiness

import (
	"context"
	"errors"
	"net/http"

	"sigs.k8s.io/controller-runtime/pkg/healthz"
)

// Handler serves /readyz, which is well while the CNI server answers and the chain is in
// order, and /healthz, which is well while the CNI server answers: to start the agent
// anew mends no CNI configuration, and for as long as that takes no Pod could start.
// What is not well is said in the answer.
func Handler(server func(context.Context) error, chain func() error) http.Handler {
	mux := http.NewServeMux()
	checkServer := func(r *http.Request) error { return server(r.Context()) }
	mux.Handle("GET /healthz", healthz.CheckHandler{Checker: checkServer})
	mux.Handle("GET /readyz", healthz.CheckHandler{Checker: func(r *http.Request) error {
		return errors.Join(checkServer(r), chain())
	}})
	return mux
}
