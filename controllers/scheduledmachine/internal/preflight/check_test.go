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

package preflight

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// The errors imitate those of the API server. test/integration/scheduledmachine checks them against a real one.
func TestObjectsValidCondition(t *testing.T) {
	hosts := schema.GroupResource{Group: "infrastructure.cluster.x-k8s.io", Resource: "hostmachines"}
	host := schema.GroupKind{Group: hosts.Group, Kind: "HostMachine"}
	unknown := status.NewProblem(v1alpha1.UnknownFieldReason, "unknown field")
	upgrade := warning{status.NewProblem(v1alpha1.ControlPlaneNotStableReason, "")}
	for name, row := range map[string]struct {
		wrong []error
		want  string
	}{
		"nothing is wrong":                        {nil, "True/Accepted"},
		"a field would be dropped":                {[]error{unknown}, "False/UnknownField"},
		"an unknown field and an invalid value":   {[]error{unknown, apierrors.NewInvalid(host, "a", nil)}, "False/CreateFailed"},
		"no template":                             {[]error{status.NewProblem(v1alpha1.TemplateNotFoundReason, ""), unknown}, "False/TemplateNotFound"},
		"no such kind in that version":            {[]error{fmt.Errorf("x: %w", &meta.NoKindMatchError{GroupKind: host})}, "False/CreateFailed"},
		"a webhook or policy rejects the object":  {[]error{apierrors.NewForbidden(hosts, "a", errors.New("denied the request: no"))}, "False/CreateFailed"},
		"a webhook is unreachable":                {[]error{apierrors.NewInternalError(errors.New("failed calling webhook"))}, "Unknown/NotChecked"},
		"a webhook does not support dry runs":     {[]error{apierrors.NewBadRequest("admission webhook \"x\" does not support dry run")}, "Unknown/NotChecked"},
		"the quota is not counted yet":            {[]error{apierrors.NewForbidden(hosts, "a", errors.New("status unknown for quota: x"))}, "Unknown/NotChecked"},
		"the quota is used up now":                {[]error{apierrors.NewForbidden(hosts, "a", errors.New("exceeded quota: x"))}, "Unknown/NotChecked"},
		"the API server is busy":                  {[]error{apierrors.NewTooManyRequests("x", 1)}, "Unknown/NotChecked"},
		"the API server is unreachable":           {[]error{fmt.Errorf("x: %w", &url.Error{Op: "Post", Err: errors.New("connection refused")})}, "Unknown/NotChecked"},
		"the request times out":                   {[]error{fmt.Errorf("x: %w", context.DeadlineExceeded)}, "Unknown/NotChecked"},
		"an unknown field and a template warning": {[]error{warning{status.NewProblem(v1alpha1.TemplateWillGoReason, "")}, unknown}, "False/UnknownField"},
		"a warning without a dry run":             {[]error{warning{status.NewProblem(v1alpha1.VersionSkewReason, "")}, context.DeadlineExceeded}, "Unknown/VersionSkew"},
		"an upgrade and a template warning":       {[]error{upgrade, warning{status.NewProblem(v1alpha1.TemplateWillGoReason, "")}}, "True/TemplateWillGo"},
		"an unknown field and a timeout":          {[]error{context.DeadlineExceeded, unknown}, "False/UnknownField"},
	} {
		t.Run(name, func(t *testing.T) {
			c := objectsValidCondition(row.wrong)
			NewWithT(t).Expect(fmt.Sprintf("%s/%s", c.Status, c.Reason)).To(Equal(row.want))
		})
	}
}

// If the message varied, every retry would write status.
func TestObjectsValidConditionHasStableMessage(t *testing.T) {
	hosts := schema.GroupResource{Group: "infrastructure.cluster.x-k8s.io", Resource: "hostmachines"}
	late := func(what string) error { return fmt.Errorf("creating %s: %w", what, context.DeadlineExceeded) }
	down := func(what string) error {
		return fmt.Errorf("creating %s: %w", what, apierrors.NewInternalError(errors.New(`failed calling webhook "x": connection refused`)))
	}
	full := func(used int) error {
		return apierrors.NewForbidden(hosts, "a", fmt.Errorf("exceeded quota: team, requested: pods=1, used: pods=%d, limited: pods=9", used))
	}
	for _, row := range []struct {
		message string
		checks  [][]error
	}{
		{"the management cluster did not respond", [][]error{{late("a")}, {late("a"), late("b")}, {late("b"), apierrors.NewTooManyRequests("busy", 1)}}},
		{`failed calling webhook "x": connection refused`, [][]error{{down("a"), down("b")}, {down("b")}, {down("a"), late("b")}}},
		{"exceeded quota: team", [][]error{{full(9)}, {full(10), full(10)}}},
	} {
		for _, wrong := range row.checks {
			NewWithT(t).Expect(objectsValidCondition(wrong).Message).To(Equal("The dry run could not be completed and will be retried: "+row.message), "%v", wrong)
		}
	}
}

// An unresponsive webhook blocks a worker for one dry run per minute and does not affect other kinds. A
// slow API server causes no backoff.
func TestDryRunBacksOffOnlyKindsThatTimeOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var asked []string
		r, s := &Checker{}, newSubject()
		s.Objects = providers.Client{Client: interceptor.NewClient(fake.NewClientBuilder().Build(), interceptor.Funcs{
			Create: func(ctx context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
				kind := o.GetObjectKind().GroupVersionKind().Kind
				asked = append(asked, kind)
				if kind == "Hangs" {
					<-ctx.Done()
				}
				time.Sleep(dryRunTimeout * 3 / 4)
				return ctx.Err()
			},
		})}
		check := func() (unanswered []string) {
			for _, kind := range []string{"Slow", "Hangs", "Slower"} {
				o := &unstructured.Unstructured{}
				o.SetGroupVersionKind(schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1", Kind: kind})
				if providers.IsInconclusive(r.dryRun(t.Context(), s, o, metav1.FieldValidationStrict)) {
					unanswered = append(unanswered, kind)
				}
			}
			return unanswered
		}
		g := NewWithT(t)
		for range 2 {
			g.Expect(check()).To(Equal([]string{"Hangs"}))
		}
		g.Expect(asked).To(Equal([]string{"Slow", "Hangs", "Slower", "Slow", "Slower"}))
		time.Sleep(timedOutKindBackoff)
		g.Expect(check()).To(Equal([]string{"Hangs"}))
		g.Expect(asked[5:]).To(Equal([]string{"Slow", "Hangs", "Slower"}))
	})
}

// When many windows open at once, the cache can lag for a long time. Each write that dropped the condition
// would trigger another reconcile.
func TestPreflightKeepsResultWhileCacheLags(t *testing.T) {
	r := &Checker{}
	r.running.Store(maxConcurrentPreflights) // All slots are taken, so no new check can start.
	kept := func(change func(*v1alpha1.ScheduledMachine)) bool {
		s := newSubject()
		r.record(newSubject(checked(errors.New("rejected"))), nil).realTime = time.Time{}
		change(s.ScheduledMachine)
		r.Run(t.Context(), s, nil)
		c := Current(s.ScheduledMachine)
		return c != nil && c.Status == metav1.ConditionFalse
	}
	g := NewWithT(t)
	g.Expect(kept(func(*v1alpha1.ScheduledMachine) {})).To(BeTrue())
	g.Expect(kept(func(sm *v1alpha1.ScheduledMachine) { sm.Generation++ })).To(BeFalse(), "it was of another spec")
	g.Expect(kept(func(sm *v1alpha1.ScheduledMachine) { sm.UID = "another" })).To(BeFalse(), "it was of one that had the name before")
}

func TestUnknownFields(t *testing.T) {
	g := NewWithT(t)
	g.Expect(unknownFields(apierrors.NewBadRequest(`HostMachine in version "v1beta2" cannot be handled as a HostMachine: strict decoding error: unknown field "spec.a", unknown field "spec.b"`))).
		To(Equal(`unknown field "spec.a", unknown field "spec.b"`))
	g.Expect(unknownFields(apierrors.NewBadRequest("something else"))).To(BeEmpty())
	g.Expect(unknownFields(nil)).To(BeEmpty())
}

func TestOutdatedVersionWarning(t *testing.T) {
	const group = "bootstrap.cluster.x-k8s.io/"
	labels := map[string]string{"cluster.x-k8s.io/v1beta1": "v1beta1", "cluster.x-k8s.io/v1beta2": "v1beta2"}
	for written, want := range map[string]string{
		"v1beta1": "spec.bootstrapSpec.apiVersion: " + group + "v1beta1 is outdated, and a later release of its provider will reject it; use apiVersion " +
			group + "v1beta2 and update the fields to match",
		"v1beta2": "",
		"v1":      "",
	} {
		t.Run(written, func(t *testing.T) {
			c := providers.Source{Role: providers.Bootstrap, Embedded: &v1alpha1.EmbeddedObject{APIVersion: group + written, Kind: "KubeadmConfig"}}
			g := NewWithT(t)
			g.Expect(outdatedVersionWarning(c, labels)).To(Equal(want))
			g.Expect(outdatedVersionWarning(c, nil)).To(BeEmpty())
		})
	}
}

func TestTemplateWarnings(t *testing.T) {
	template := func(kind string, labels, spec map[string]any) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{"kind": kind, "metadata": map[string]any{"name": "t", "labels": labels}, "spec": spec}}
	}
	ownedBy := func(kind string) *unstructured.Unstructured {
		owned := template("DockerMachineTemplate", nil, nil)
		owned.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "cluster.x-k8s.io/v1beta1", Kind: kind}})
		return owned
	}
	c := providers.Source{Role: providers.Infrastructure, Template: &v1alpha1.TemplateReference{}}
	for _, row := range []struct {
		what        string
		template    *unstructured.Unstructured
		wantMessage string // wantMessage is part of the expected TemplateWillGo warning, or empty if none is expected.
	}{
		{"none", nil, ""},
		{"a user's template", template("DockerMachineTemplate", nil, nil), ""},
		{"a template of a ClusterClass pool", template("DockerMachineTemplate", map[string]any{"topology.cluster.x-k8s.io/owned": ""}, nil), "remove its label topology.cluster.x-k8s.io/owned"},
		{"a template of a ClusterClass", ownedBy("ClusterClass"), "spec.infrastructureRef: DockerMachineTemplate t is owned by a ClusterClass, whose patches do not apply"},
		{"a template of a Cluster", ownedBy("Cluster"), ""},
		{"a Metal3 template with nodeReuse", template("Metal3MachineTemplate", nil, map[string]any{"nodeReuse": true}), "has nodeReuse"},
	} {
		t.Run(row.what, func(t *testing.T) {
			g, is := NewWithT(t), objectsValidCondition(templateWarnings(c, row.template))
			g.Expect(string(is.Status)).To(Equal("True"))
			g.Expect(is.Message).To(ContainSubstring(row.wantMessage))
			g.Expect(is.Reason == v1alpha1.TemplateWillGoReason).To(Equal(row.wantMessage != ""))
		})
	}
}

func TestCompareWithClusterWarnsAboutUnknownFailureDomain(t *testing.T) {
	g, r, o := NewWithT(t), &Checker{}, newSubject(inZone("c"))
	g.Expect(r.compareWithCluster(t.Context(), o)).To(BeEmpty(), "the Cluster reports no failure domains")
	o.Cluster.Status.FailureDomains = []clusterv1.FailureDomain{{Name: "a"}, {Name: "b"}}
	c := objectsValidCondition(r.compareWithCluster(t.Context(), o))
	g.Expect(IsWarning(&c)).To(BeTrue())
	g.Expect(c.Message).To(Equal("spec.failureDomain: Cluster workload has no failure domain c; use one of a, b"))
	inZone("b")(&o)
	g.Expect(r.compareWithCluster(t.Context(), o)).To(BeEmpty())
}

func TestDryRunBacksOffOnlyInTheNamespaceOfATimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, r, s, scheme := NewWithT(t), &Checker{}, newSubject(), runtime.NewScheme()
		g.Expect(clusterv1.AddToScheme(scheme)).To(Succeed())
		s.Objects.Client = fake.NewClientBuilder().WithScheme(scheme).WithInterceptorFuncs(interceptor.Funcs{
			Create: func(ctx context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
				if o.GetNamespace() == "slow" {
					<-ctx.Done()
				}
				return ctx.Err()
			},
		}).Build()
		dryRunIn := func(namespace string) error {
			return r.dryRun(t.Context(), s, &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: namespace}}, metav1.FieldValidationIgnore)
		}
		g.Expect(dryRunIn("slow")).To(MatchError(context.DeadlineExceeded))
		g.Expect(r.isBackingOff(dryRunClass{clusterv1.GroupVersion.WithKind("Machine").GroupKind(), "slow"})).To(BeTrue())
		g.Expect(dryRunIn("other")).To(Succeed())
	})
}

func TestPreflightRetryDelayIsShortAfterAnInconclusiveCheck(t *testing.T) {
	g := NewWithT(t)
	g.Expect(preflightRetryDelay(v1alpha1.ObjectsNotCheckedReason, time.Hour)).To(Equal(30 * time.Second))
	g.Expect(preflightRetryDelay(v1alpha1.UnknownFieldReason, time.Hour)).To(Equal(10 * time.Minute))
}

func TestRunReportsAMissingPoolWithoutRequestsOrPolling(t *testing.T) {
	g := NewWithT(t)
	s := newSubject(checked())
	s.FromPool.Problem = status.NewProblem(v1alpha1.PoolNotFoundReason, "no pool")
	g.Expect((&Checker{}).Run(t.Context(), s, nil)).To(BeZero())
	g.Expect(Current(s.ScheduledMachine)).To(And(HaveField("Status", metav1.ConditionFalse), HaveField("Reason", v1alpha1.PoolNotFoundReason)))
}

func TestResultDoesNotCoverAPoolThatHasChanged(t *testing.T) {
	g := NewWithT(t)
	s := newSubject(checked())
	s.FromPool = templates.Supplied{Pool: "gpu", Version: "v1.36.3"}
	r := &Checker{}
	last := r.record(s, nil)
	g.Expect(last.isDue(t.Context(), s, nil)).To(BeFalse())
	g.Expect(r.AcceptsEdits(s)).To(BeTrue())

	s.FromPool.Version = "v1.37.0"
	g.Expect(last.isDue(t.Context(), s, nil)).To(BeTrue())
	g.Expect(r.AcceptsEdits(s)).To(BeFalse())

	restarted := &Checker{}
	s.Machine = &clusterv1.Machine{}
	restarted.Restore(s)
	g.Expect(restarted.AcceptsEdits(s)).To(BeFalse(), "the status may be older than the change")
}
