//go:build e2e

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

package aether_test

import (
	"fmt"
	"io"
	"net/http"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// flannelOn returns the flannel Pod on a node, or nil if it is missing or terminating.
func flannelOn(n *nodes.Node) *corev1.Pod {
	GinkgoHelper()
	pods := &corev1.PodList{}
	Expect(aether.Client.List(ctx, pods, client.InNamespace("kube-flannel"), client.MatchingFields{"spec.nodeName": n.Name()})).To(Succeed())
	for i := range pods.Items {
		if pods.Items[i].DeletionTimestamp.IsZero() {
			return &pods.Items[i]
		}
	}
	return nil
}

// connect returns a function that asks one Pod to connect to another, and returns the first Pod's response.
func connect(from *corev1.Pod, on *nodes.Node, to *corev1.Pod) func() (string, error) {
	return func() (string, error) {
		request, err := http.NewRequestWithContext(ctx, http.MethodGet,
			fmt.Sprintf("http://%s:8080/connect?to=%s:8080", from.Status.PodIP, to.Status.PodIP), nil)
		if err != nil {
			return "", err
		}
		response, err := (&http.Client{Transport: &http.Transport{DialContext: on.Dial, DisableKeepAlives: true}}).Do(request)
		if err != nil {
			return "", err
		}
		defer func() { _ = response.Body.Close() }()
		answer, err := io.ReadAll(response.Body)
		return string(answer), err
	}
}
