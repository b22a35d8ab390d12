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

// Package readiness serves the agent's readiness and liveness probes, and follows the readiness of a custom mesh.
package readiness

import (
	"context"
	"errors"
	"net/http"

	"sigs.k8s.io/controller-runtime/pkg/healthz"
)

// Handler serves /readyz and /healthz, and reports the cause of a failure in the response body.
// /readyz requires that the agent serves CNI requests (server), that aether-cni is in the CNI
// configuration (chain), and that the mesh is ready. /healthz checks only the CNI server: restarting the
// agent fixes neither a CNI configuration nor a mesh that waits, and no Pod can start during the restart.
func Handler(server func(context.Context) error, chain, mesh func() error) http.Handler {
	mux := http.NewServeMux()
	checkServer := func(r *http.Request) error { return server(r.Context()) }
	mux.Handle("GET /healthz", healthz.CheckHandler{Checker: checkServer})
	mux.Handle("GET /readyz", healthz.CheckHandler{Checker: func(r *http.Request) error {
		return errors.Join(checkServer(r), chain(), mesh())
	}})
	return mux
}
