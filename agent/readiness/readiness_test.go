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

package readiness_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/readiness"
)

func TestProbesReflectTheServerTheConfigurationAndTheMesh(t *testing.T) {
	silent, unchained := errors.New("no agent answers"), errors.New("unchained for 3m0s")
	for _, row := range []struct {
		name                string
		server, chain, mesh error
		readyz, healthz     int
	}{
		{"healthy", nil, nil, nil, http.StatusOK, http.StatusOK},
		{"the conflist is broken: not ready, and alive", nil, unchained, nil, http.StatusInternalServerError, http.StatusOK},
		{"the mesh waits: not ready, and alive", nil, nil, errors.New("no identity"), http.StatusInternalServerError, http.StatusOK},
		{"the server does not respond", silent, nil, nil, http.StatusInternalServerError, http.StatusInternalServerError},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			handler := readiness.Handler(func(context.Context) error { return row.server }, func() error { return row.chain }, func() error { return row.mesh })
			for path, want := range map[string]int{"/readyz": row.readyz, "/healthz": row.healthz} {
				answer := httptest.NewRecorder()
				handler.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, path, http.NoBody))
				g.Expect(answer.Code).To(Equal(want), path)
				if err := errors.Join(row.server, row.chain, row.mesh); want != http.StatusOK {
					g.Expect(answer.Body.String()).To(ContainSubstring(err.Error()), path)
				}
			}
		})
	}
}
