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

package status

import (
	"errors"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestAsProblemExplainsMissingRBAC(t *testing.T) {
	for forbidden, advised := range map[string]bool{
		`User "system:serviceaccount:caap5spot-system:caap5spot-manager" cannot create resource "hostmachines"`: true,
		"exceeded quota: team, requested: count/machines.cluster.x-k8s.io=1":                                    false,
		"denied the request: no": false,
	} {
		err := apierrors.NewForbidden(schema.GroupResource{Resource: "machines"}, "worker", errors.New(forbidden))
		NewWithT(t).Expect(AsProblem("", err).Message).To(WithTransform(func(s string) bool { return strings.Contains(s, "ClusterRole") }, Equal(advised)))
	}
}
