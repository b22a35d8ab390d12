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

package aetheraddon

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestSetStatusQuotesALongFailureInFull(t *testing.T) {
	g := NewWithT(t)
	failure := strings.Repeat("context, ", 200) + "the agent rejected the Pod"
	f := &fleet{addon: &v1alpha1.AetherAddon{}}
	for i := range 7 {
		installation := &v1alpha1.AetherInstallation{}
		installation.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ReadyCondition, Status: metav1.ConditionFalse, Message: failure}}
		cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("cluster-", i)}}
		f.members = append(f.members, &member{cluster: cluster, installation: installation, state: stateInProgress})
	}
	f.setStatus(nil)
	for _, conditionType := range []string{v1alpha1.ReadyCondition, v1alpha1.RolledOutCondition, v1alpha1.ClustersReadyCondition} {
		g.Expect(conditions.GetMessage(f.addon, conditionType)).To(And(
			ContainSubstring(failure), ContainSubstring("cluster-4"), HaveSuffix("and 2 more")), conditionType)
	}
}

func TestPendingRemovalNoteCountsAClusterThatNeverBecameReady(t *testing.T) {
	f := &fleet{addon: &v1alpha1.AetherAddon{}}
	installation := &v1alpha1.AetherInstallation{ObjectMeta: metav1.ObjectMeta{Generation: 1}}
	f.leaving = []*member{newLeavingMember(&clusterv1.Cluster{}, installation, f.addon)}
	NewWithT(t).Expect(f.pendingRemovalNote()).To(ContainSubstring("removal from 1 Cluster(s) is delayed"))
}

func TestConflictMessageNamesTheWatchFilter(t *testing.T) {
	r := &Reconciler{WatchFilterValue: "ours"}
	all := r.buildClaims([]v1alpha1.AetherAddon{{ObjectMeta: metav1.ObjectMeta{Name: "theirs"}}})
	NewWithT(t).Expect(all.conflictMessage(&clusterv1.Cluster{}, "theirs")).To(ContainSubstring("watch filter"))
}
