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

package config_test

import (
	"maps"
	"regexp"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

// exemptFields are the spec fields of a ScheduledMachine that need no permission to create Machines, each with its reason.
var exemptFields = map[string]string{
	"clusterName":             "It is immutable, and a new ScheduledMachine always sets a checked field",
	"schedule":                "It only decides when the authorized Machine exists",
	"startEarly":              "It only decides when the authorized Machine exists",
	"killSwitch":              "It only decides when the authorized Machine exists",
	"versionSkewPolicy":       "It only decides when the authorized Machine exists",
	"priority":                "It only orders the manager's work",
	"gracefulShutdownTimeout": "It only times the removal of the authorized Machine",
	"nodeDrainTimeout":        "It only times the removal of the authorized Machine",
	"nodeVolumeDetachTimeout": "It only times the removal of the authorized Machine",
	"shutdownWhenIdle":        "It only times the removal of the authorized Machine",
	"shutdownNotice":          "It only taints the Node of the authorized Machine",
	"nodeTaints":              "It only taints the Node of the authorized Machine",
	"holdUntilTainted":        "It only taints the Node of the authorized Machine",
}

func TestAuthorizationPolicyChecksEachSpecFieldThatIsNotExempt(t *testing.T) {
	g := NewWithT(t)
	checked := checkedFields()
	exempt := slices.Collect(maps.Keys(exemptFields))
	g.Expect(slices.Concat(checked, exempt)).To(ConsistOf(scheduledMachineSpecFields()),
		"Add a new field to the variable `changed` in admission/authorization.yaml, or to exemptFields with the reason why it is harmless")
}

// checkedFields returns the spec fields that the authorization policy checks. They are listed at the start of its CEL
// variable `changed`.
func checkedFields() []string {
	var expression string
	for _, object := range config.AdmissionPolicy() {
		policy, isPolicy := object.(*admissionregistrationv1.ValidatingAdmissionPolicy)
		if !isPolicy || policy.Name != config.NamePrefix+"system-scheduledmachine-authorization" {
			continue
		}
		for _, variable := range policy.Spec.Variables {
			if variable.Name == "changed" {
				expression = variable.Expression
			}
		}
	}
	list := regexp.MustCompile(`^\[[^]]*\]`).FindString(expression)
	return regexp.MustCompile(`\w+`).FindAllString(list, -1)
}

func scheduledMachineSpecFields() []string {
	for _, crd := range config.CRDs() {
		if crd.Spec.Names.Kind == "ScheduledMachine" {
			spec := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
			return slices.Collect(maps.Keys(spec.Properties))
		}
	}
	return nil
}
