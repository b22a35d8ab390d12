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

package stuck

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// provider serves the same object for every Machine, and counts the requests.
type provider struct {
	client.Reader
	*Explainer
	now    *clocktesting.FakeClock
	object string
	err    error
	reads  int
}

func newProvider(object string) *provider {
	p := &provider{object: object, now: clocktesting.NewFakeClock(time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC))}
	p.Explainer = NewExplainer(p, p)
	p.clock = p.now
	return p
}

func (p *provider) Get(_ context.Context, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	obj, isObject := o.(*unstructured.Unstructured)
	if !isObject {
		o.SetLabels(map[string]string{"cluster.x-k8s.io/v1beta1": "v1beta2"})
		return nil
	}
	p.reads++
	if p.err != nil {
		return p.err
	}
	return yaml.Unmarshal([]byte(p.object), &obj.Object)
}

// machine returns a Machine without a host that was created a minute ago.
func (p *provider) machine(name string) *clusterv1.Machine {
	m := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: "team", UID: types.UID(name), CreationTimestamp: metav1.NewTime(p.now.Now().Add(-time.Minute))}}
	m.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "AWSMachine", Name: name}
	return m
}

const noCapacity = `status: {failureMessage: no capacity}`

func TestExplainQuotesTheProvider(t *testing.T) {
	for name, row := range map[string]struct{ status, want string }{
		"conditions of the v1beta1 contract": {`{conditions: [
			{type: Ready, status: "False", reason: InstanceProvisionFailed, message: 0 of 2 completed},
			{type: ELBAttached, status: "False", reason: Waiting},
			{type: InstanceReady, status: "False", reason: InstanceProvisionFailed, message: InsufficientInstanceCapacity}]}`,
			"InstanceReady: InstanceProvisionFailed: InsufficientInstanceCapacity; ELBAttached: Waiting"},
		"a failure of the v1beta1 contract": {`{failureReason: UpdateError, failureMessage: terminated}`, "UpdateError: terminated"},
		"a failure of the v1beta2 contract": {`{deprecated: {v1beta1: {failureMessage: free pooled machine not found}}}`, "free pooled machine not found"},
		"a condition in both contracts": {`{conditions: [{type: VM, status: "False", message: a}], v1beta2: {conditions: [
			{type: VM, status: "False", message: a}, {type: Disk, status: "False", message: b}]}}`, "VM: a; Disk: b"},
		"normal conditions":  {`{conditions: [{type: Paused, status: "False"}, {type: Updating, status: "False", reason: NotUpdating}, {type: VM, status: "True"}]}`, ""},
		"unexpected types":   {`{failureMessage: 1, conditions: [a, {status: false}], deprecated: []}`, ""},
		"control characters": {`{failureMessage: "a\e[2J\r\n\u009b\u202e <b>c</b>."}`, "a [2J <b>c</b>"},
		"a long message":     {`{failureMessage: a` + strings.Repeat("ü", 1000) + `}`, "a" + strings.Repeat("ü", 199) + " …"},
	} {
		t.Run(name, func(t *testing.T) {
			p := newProvider("status: " + strings.ReplaceAll(row.status, "\t", " "))
			cause := p.Explain(t.Context(), p.machine("a")).Cause
			NewWithT(t).Expect(strings.TrimPrefix(cause, "AWSMachine a reports ")).To(Equal(row.want))
		})
	}
}

func TestExplainTellsAnErrorFromProgress(t *testing.T) {
	for status, want := range map[string]bool{
		`{failureMessage: terminated}`: true,
		`{conditions: [{type: Ready, status: "False", reason: ProvisioningFailed}]}`:               true,
		`{conditions: [{type: VM, status: "False", reason: NoImage, severity: Error}]}`:            true,
		`{conditions: [{type: VM, status: "False", reason: CloneFailure, severity: Warning}]}`:     true,
		`{conditions: [{type: VM, status: "False", reason: InstanceNotReady, severity: Warning}]}`: false,
		`{conditions: [{type: VM, status: "False", reason: WaitingForFailureDomain}]}`:             false,
	} {
		p := newProvider("status: " + status)
		NewWithT(t).Expect(p.Explain(t.Context(), p.machine("a")).IsError).To(Equal(want), status)
	}
}

func TestExplainFollowsTheProviderWithoutAChangeOfTheMachine(t *testing.T) {
	g, p := NewWithT(t), newProvider(`status: {}`)
	m := p.machine("a")
	m.CreationTimestamp.Time = p.now.Now()
	g.Expect(p.Explain(t.Context(), m)).To(Equal(Explanation{RecheckAfter: startDelay}))
	p.now.Step(startDelay)
	g.Expect(p.ExplainRoutine(t.Context(), m)).To(Equal(Explanation{RecheckAfter: interval - startDelay}))
	g.Expect(p.reads).To(BeZero())

	g.Expect(p.Explain(t.Context(), m)).To(Equal(Explanation{RecheckAfter: interval}))
	p.object = `status: {failureMessage: request 11111111-1111-1111-1111-111111111111 failed}`
	p.now.Step(interval - time.Second)
	g.Expect(p.Explain(t.Context(), m)).To(Equal(Explanation{RecheckAfter: time.Second}), "a reconcile does not postpone the next read")
	p.now.Step(time.Second)
	first := p.Explain(t.Context(), m)
	g.Expect(first.Cause).To(HaveSuffix("failed"))

	p.object = strings.ReplaceAll(p.object, "1", "2")
	p.now.Step(interval)
	g.Expect(p.Explain(t.Context(), m)).To(Equal(first))
	p.err = errors.New("timeout")
	p.now.Step(interval)
	g.Expect(p.Explain(t.Context(), m)).To(Equal(first))

	m.Spec.ProviderID = "aws:///a"
	g.Expect(p.Explain(t.Context(), m)).To(BeZero())
}

func TestExplainGivesAThousandMachinesTheirTurnWithinTheLimit(t *testing.T) {
	g, p := NewWithT(t), newProvider("")
	for _, cause := range []string{"first", "second"} {
		p.object = "status: {failureMessage: " + cause + "}"
		explained := 0
		for range time.Minute / interval {
			p.reads, explained = 0, 0
			for i := range 1000 {
				if strings.HasSuffix(p.Explain(t.Context(), p.machine(fmt.Sprint(i))).Cause, cause) {
					explained++
				}
			}
			g.Expect(p.reads).To(BeNumerically("<=", readsPerInterval))
			p.now.Step(interval)
		}
		g.Expect(explained).To(Equal(1000))
	}
}

func TestExplainNamesAMissingPermissionAfterOneRequest(t *testing.T) {
	g, p := NewWithT(t), newProvider(noCapacity)
	p.err = apierrors.NewForbidden(schema.GroupResource{}, "a", errors.New("no role"))
	for _, name := range []string{"a", "b"} {
		g.Expect(p.Explain(t.Context(), p.machine(name)).Remedy).To(HavePrefix("The manager may not read AWSMachine " + name))
	}
	g.Expect(p.reads).To(Equal(1))

	p.err = nil
	p.now.Step(failureBackoff)
	g.Expect(p.Explain(t.Context(), p.machine("a"))).To(And(HaveField("Cause", "AWSMachine a reports no capacity"), HaveField("Remedy", "")))
}

func TestExplainKeepsTheTerminalFailureOfTheMachine(t *testing.T) {
	p := newProvider(noCapacity)
	m := p.machine("a")
	m.Status.Deprecated = &clusterv1.MachineDeprecatedStatus{V1Beta1: &clusterv1.MachineV1Beta1DeprecatedStatus{FailureMessage: new("invalid token")}}
	NewWithT(t).Expect(p.Explain(t.Context(), m).Cause).To(Equal("invalid token. AWSMachine a reports no capacity"))
}

func TestExplainSuggestsRemovingFinalizersOnlyIfADeletionIsUnlikelyToEnd(t *testing.T) {
	const waiting = clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason
	for name, row := range map[string]struct {
		age, drain        time.Duration
		stage, providerID string
		slow, suggest     bool
	}{
		"a new deletion":                              {time.Second, 0, waiting, "", false, false},
		"a host takes its time":                       {19 * time.Minute, 0, waiting, "aws:///a", false, false},
		"a host without a provider ID takes its time": {19 * time.Minute, 0, waiting, "", false, false},
		"the deletion is overdue":                     {20 * time.Minute, 0, waiting, "aws:///a", true, true},
		"it is overdue without a provider ID":         {20 * time.Minute, 0, waiting, "", true, true},
		"the Node is being drained":                   {time.Hour, 0, clusterv1.MachineDeletingDrainingNodeReason, "aws:///a", false, false},
		"a long drain has ended":                      {time.Hour, 59 * time.Minute, waiting, "aws:///a", false, false},
		"a hook does not end":                         {time.Hour, 0, clusterv1.MachineDeletingWaitingForPreTerminateHookReason, "aws:///a", true, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, p := NewWithT(t), newProvider(`metadata: {finalizers: [example.com/host]}`)
			m := p.machine("a")
			m.DeletionTimestamp = new(metav1.NewTime(p.now.Now().Add(-row.age)))
			m.Spec.ProviderID = row.providerID
			m.Status.Deletion = &clusterv1.MachineDeletionStatus{WaitForNodeVolumeDetachStartTime: metav1.NewTime(m.DeletionTimestamp.Add(row.drain))}
			m.Status.Conditions = []metav1.Condition{{Type: clusterv1.MachineDeletingCondition, Reason: row.stage}}
			explanation := p.Explain(t.Context(), m)
			g.Expect(explanation.IsSlowDeletion).To(Equal(row.slow))
			if row.suggest {
				g.Expect(explanation.Remedy).To(MatchRegexp("blocked by finalizers example.com/host.*even without a provider ID.*kubectl patch"))
			} else {
				g.Expect(explanation.Remedy).To(BeEmpty())
			}
		})
	}
}
