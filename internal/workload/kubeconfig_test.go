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

package workload

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestKubeconfigThatNamesAnExistingFileIsRejectedOnBothPaths(t *testing.T) {
	file := filepath.Join(t.TempDir(), "credentials")
	NewWithT(t).Expect(os.WriteFile(file, []byte("hunter2"), 0o600)).To(Succeed())
	for name, edit := range map[string]struct{ from, to string }{
		"a token file":                {"token: hunter2", "tokenFile: " + file},
		"a token file beside a token": {"token:", "tokenFile: " + file + ", token:"},
		"a client certificate":        {"token:", "client-certificate: " + file + ", token:"},
		"a client key":                {"token:", "client-key: " + file + ", token:"},
		"a CA":                        {"server:", "certificate-authority: " + file + ", server:"},
		"another user's token file":   {"users: [", "users: [{name: other, user: {tokenFile: " + file + "}}, "},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			stored := kubeconfigSecret(strings.Replace(complete, edit.from, edit.to, 1) + "prod")
			rejected := MatchError(HavePrefix("no usable kubeconfig: the kubeconfig in Secret prod-kubeconfig refers to certificate or token files"))
			g.Expect(configOf(reader(stored), nil)).Error().To(rejected)
			g.Expect(KubeconfigReader{reader(stored)}.Get(t.Context(), client.ObjectKeyFromObject(stored), &corev1.Secret{})).To(rejected)
		})
	}
}
