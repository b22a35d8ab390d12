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

package controlplane

import (
	"context"
	"fmt"
	"os/exec"
	"strings"

	utilversion "k8s.io/apimachinery/pkg/util/version"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// mutatingPolicyArgs returns the flags that make the API server serve MutatingAdmissionPolicies, if they are beta in
// its version. They are stable from 1.36.
func (cp *ControlPlane) mutatingPolicyArgs(ctx context.Context) ([]string, error) {
	out, err := exec.CommandContext(ctx, cp.bin.Path(binaries.KubeAPIServer), "--version").Output()
	if err != nil {
		return nil, fmt.Errorf("reading the version of kube-apiserver: %w", err)
	}
	version, err := utilversion.ParseGeneric(strings.TrimSpace(strings.TrimPrefix(string(out), "Kubernetes")))
	if err != nil {
		return nil, fmt.Errorf("parsing the version of kube-apiserver: %w", err)
	}
	if version.Minor() != 34 && version.Minor() != 35 {
		return nil, nil
	}
	return []string{"--feature-gates=MutatingAdmissionPolicy=true", "--runtime-config=admissionregistration.k8s.io/v1beta1=true"}, nil
}
