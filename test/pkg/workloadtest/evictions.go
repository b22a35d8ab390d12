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

package workloadtest

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// GetRESTConfig returns a config that supports only evictions. It passes them to the fake client.
func (c Connections) GetRESTConfig(context.Context, client.ObjectKey) (*rest.Config, error) {
	return &rest.Config{Host: "workload.invalid", Transport: evictionServer{c.remote}, QPS: -1}, nil
}

type evictionServer struct{ remote client.Client }

// RoundTrip answers an eviction as an API server does, including the header that asks for a retry.
func (s evictionServer) RoundTrip(request *http.Request) (*http.Response, error) {
	defer func() { _ = request.Body.Close() }()
	eviction := &policyv1.Eviction{}
	if err := json.NewDecoder(request.Body).Decode(eviction); err != nil {
		return nil, err
	}

	err := s.remote.SubResource("eviction").Create(request.Context(), &corev1.Pod{ObjectMeta: eviction.ObjectMeta}, eviction)
	status := metav1.Status{Status: metav1.StatusSuccess, Code: http.StatusCreated}
	var rejection apierrors.APIStatus
	switch {
	case errors.As(err, &rejection):
		status = rejection.Status()
	case err != nil:
		return nil, err
	}

	response := httptest.NewRecorder()
	response.Header().Set("Content-Type", "application/json")
	if seconds, asksForRetry := apierrors.SuggestsClientDelay(err); asksForRetry {
		response.Header().Set("Retry-After", strconv.Itoa(seconds))
	}

	status.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
	response.WriteHeader(int(status.Code))
	err = json.NewEncoder(response).Encode(status)
	return response.Result(), err
}
