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

package scheduledmachine

import (
	"errors"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestWhoLacksARightIsToldWhereToHaveIt(t *testing.T) {
	for forbidden, advised := range map[string]bool{
		`User "system:serviceaccount:caap5spot-system:caap5spot-manager" cannot create resource "hostmachines"`: true,
		"exceeded quota: team, requested: count/machines.cluster.x-k8s.io=1":                                    false,
		"denied the request: no": false,
	} {
		err := apierrors.NewForbidden(schema.GroupResource{Resource: "machines"}, "worker", errors.New(forbidden))
		NewWithT(t).Expect(asProblem("", err).message).To(WithTransform(func(s string) bool { return strings.Contains(s, "ClusterRole") }, Equal(advised)))
	}
}

func TestEachTroubleIsAnEventOfItsOwn(t *testing.T) {
	invalid := timing{invalid: field.ErrorList{field.Required(field.NewPath("spec", "schedule"), "")}}
	// killSwitch is obeyed whatever else is wrong.
	s := newReport(observed{sm: &v1alpha1.ScheduledMachine{}, timing: invalid}, step{problem: &problem{v1alpha1.DeleteFailedReason, "A webhook keeps Machine worker"}}, nil)
	s.say(nil)
	var told []string
	part.Events(nil, s.sm, func(_, reason, message string) { told = append(told, reason+": "+message) })
	NewWithT(t).Expect(told).To(Equal([]string{"InvalidSpec: spec.schedule: Required value", "DeleteFailed: A webhook keeps Machine worker"}))
}
