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

package observe

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/desired"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
)

func (o *Observer) subject(s state.Snapshot) preflight.Subject {
	return preflight.Subject{
		ScheduledMachine: s.ScheduledMachine, Cluster: s.Cluster, Sources: s.Sources, Objects: o.Objects, Now: s.Now, NextWindow: s.NextActivation, EditedTemplates: s.Templates.Edited,
		FromPool: s.FromPool, Machine: s.Machine,
	}
}

// subjectOfCheck returns a subject with its own copy of ObjectsValid, because the check sets that condition on it.
func (o *Observer) subjectOfCheck(s state.Snapshot) preflight.Subject {
	subject := o.subject(s)
	subject.ScheduledMachine = new(*s.ScheduledMachine)
	subject.ScheduledMachine.Status.Conditions = nil
	stored := preflight.Current(s.ScheduledMachine)
	if stored != nil {
		subject.ScheduledMachine.Status.Conditions = []metav1.Condition{*stored}
	}
	return subject
}

// checkNextMachine returns the findings of the preflight check.
func (o *Observer) checkNextMachine(ctx context.Context, s state.Snapshot, result decide.Result) (found state.Findings) {
	subject := o.subjectOfCheck(s)
	problem := result.Step.Problem
	isFoundByCheck := problem == s.Creation.VersionBlocker || problem == s.FromPool.Problem
	hasOtherProblem := problem != nil && !isFoundByCheck
	hasFailed := result.Err != nil || hasOtherProblem
	switch {
	case result.Err != nil && result.Step.Action == decide.Create:
		o.preflight.ReportFailedCreation(subject, result.Err)
	case hasFailed || len(s.SpecErrors) > 0: // Another problem must be fixed first.
		o.preflight.Restore(subject)
	case !s.ClusterStays() || state.IsDeleting(s.ScheduledMachine): // There will be no next Machine.
		o.preflight.Restore(subject)
	default:
		subject.NoticeWarning = noticeWarning(s)
		found.RecheckAt, found.UnownedTemplates = o.preflight.Run(ctx, subject, o.NextMachine(s))
	}

	found.ObjectsValid = preflight.Current(subject.ScheduledMachine)
	return found
}

// WithOwnerErrors returns findings whose preflight check has failed, because its templates did not get their owner.
func (o *Observer) WithOwnerErrors(s state.Snapshot, found state.Findings, errs []error) state.Findings {
	subject := o.subjectOfCheck(s)
	found.RecheckAt = instants.Earliest(found.RecheckAt, o.preflight.AddErrors(subject, errs))
	found.ObjectsValid = preflight.Current(subject.ScheduledMachine)
	return found
}

// noticeWarning returns a warning if a shutdown notice covers a whole window.
func noticeWarning(s state.Snapshot) string {
	spec := s.ScheduledMachine.Spec
	if len(spec.ShutdownNotice) == 0 {
		return ""
	}
	plan, _ := s.Inputs.Plan()
	return closing.ParseNotices(spec.ShutdownNotice).WholeWindowWarning(shutdown.ForMachine(spec), plan, s.Now)
}

// NextMachine returns the builder for the next Machine and its objects.
func (o *Observer) NextMachine(s state.Snapshot) preflight.Builder { return nextMachine{o, s} }

// nextMachine implements [preflight.Builder]. It builds the objects for both the dry run and the real creation.
type nextMachine struct {
	o *Observer
	s state.Snapshot
}

func (n nextMachine) Child(ctx context.Context, objects providers.Client, c providers.Source) (obj, template *unstructured.Unstructured, err error) {
	sm := n.s.ScheduledMachine
	if obj, template, err = objects.Build(ctx, sm, c); err != nil {
		return nil, nil, err
	}
	obj.SetLabels(desired.Labels(sm, obj.GetLabels()))
	obj.SetOwnerReferences([]metav1.OwnerReference{desired.ChildOwner(sm)})

	secret := providers.UserDataSecretName(sm, n.s.Sources.Bootstrap.Kind, obj)
	if secret != "" && n.s.Machine == nil {
		_, err = n.o.checkSecretName(ctx, n.s, secret)
	}
	return obj, template, err
}

func (n nextMachine) Machine(version string) *clusterv1.Machine {
	n.s.Creation.Version = version
	return desired.NewMachine(n.s)
}

func (n nextMachine) CheckNames(ctx context.Context) (errs []error) {
	if n.s.Machine != nil {
		return nil
	}
	if other, ok := n.s.NameConflict.(*clusterv1.Machine); ok {
		errs = append(errs, state.NameTaken(other))
	}
	_, err := n.o.checkSecretName(ctx, n.s, providers.BootstrapSecretName(n.s.ScheduledMachine, n.s.Sources.Bootstrap.Kind))
	return append(errs, err)
}

func (n nextMachine) CheckOwner(ctx context.Context, c providers.Source, live bool) error {
	if n.s.Machine != nil {
		return nil
	}

	obj, err := n.o.Objects.Get(ctx, c.Kind, n.s.ScheduledMachine, live)
	exists := err == nil && obj != nil
	if exists && !n.s.OwnsChild(obj) {
		return state.NameTaken(obj)
	}
	return err
}
