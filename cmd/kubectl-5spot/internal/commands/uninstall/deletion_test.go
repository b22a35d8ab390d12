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

package uninstall

import (
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestUninstallNamesThePodsOfADrainThatTimedOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sm, machine := runningMachine(reachable, "busy")
		timeout := &corev1.Event{
			ObjectMeta:     metav1.ObjectMeta{Namespace: sm.Namespace, Name: "timeout"},
			InvolvedObject: corev1.ObjectReference{UID: uidOf(sm)},
			Reason:         v1alpha1.DrainTimedOutEvent,
			Message:        "Pod jobs/render remains",
		}
		w := newWorld(t, append(installation(), sm, machine, timeout)...)
		w.Expect(w.uninstall(Options{})).To(MatchRegexp(`Warning: ScheduledMachine \S*busy: .*Pod jobs/render remains`))
	})
}
