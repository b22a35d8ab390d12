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

package main

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestHandlerConnectsAndExits(t *testing.T) {
	g := NewWithT(t)
	var codes []int
	h := handler(func(code int) { codes = append(codes, code) })
	answer := func(method, target string) int {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(method, target, nil))
		return w.Code
	}
	g.Expect(answer(http.MethodGet, "/")).To(Equal(http.StatusOK))
	g.Expect(answer(http.MethodGet, "/exit?code=3")).To(Equal(http.StatusMethodNotAllowed))
	for _, bad := range []string{"/exit", "/exit?code=-1", "/exit?code=256", "/exit?code=x"} {
		g.Expect(answer(http.MethodPost, bad)).To(Equal(http.StatusBadRequest), bad)
	}
	server := httptest.NewServer(h)
	defer server.Close()
	g.Expect(answer(http.MethodGet, "/connect?to="+server.Listener.Addr().String())).To(Equal(http.StatusOK))
	g.Expect(answer(http.MethodGet, "/connect?to=127.0.0.1:1")).To(Equal(http.StatusBadGateway))
	g.Expect(codes).To(BeEmpty())
	g.Expect(answer(http.MethodPost, "/exit?code=3")).To(Equal(http.StatusOK))
	g.Expect(codes).To(Equal([]int{3}))
}

func TestRunExitsAfterItsRunTime(t *testing.T) {
	g := NewWithT(t)
	began := time.Now()
	g.Expect(run("127.0.0.1:0", 50*time.Millisecond, 0, "")).To(Succeed())
	g.Expect(time.Since(began)).To(BeNumerically(">=", 50*time.Millisecond))
	g.Expect(run("no address", 0, 0, "")).NotTo(Succeed())
}
