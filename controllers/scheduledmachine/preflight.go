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
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/shutdown"
)

func (r *Reconciler) subject(o observed) preflight.Subject {
	return preflight.Subject{
		ScheduledMachine: o.sm, Cluster: o.cluster, Sources: o.sources, Objects: r.objects(), Now: o.now, NextWindow: o.nextActivation, EditedTemplates: o.editedTemplates,
	}
}

// setObjectsValid updates ObjectsValid, given the error of this reconcile's writes. The dry run comes after those
// writes, so that it does not delay them.
func (r *Reconciler) setObjectsValid(ctx context.Context, s *statusBuilder, err error) {
	switch subject := r.subject(s.observed); {
	case err != nil && s.next.action == actionCreate:
		r.preflight.ReportFailedCreation(subject, err)
	case err != nil, s.problem != nil && s.problem != s.versionBlocker, len(s.specErrors) > 0, // Another problem must be fixed first.
		s.cluster == nil, isDeleting(s.cluster), isDeleting(s.sm): // There will be no next Machine.
		r.preflight.Restore(subject)
	default:
		subject.NoticeWarning = s.noticeWarning()
		s.preflightRetryAt = r.preflight.Run(ctx, subject, nextMachine{r, s.observed})
	}
}

// noticeWarning returns a warning if a shutdown notice covers a whole window.
func (o observed) noticeWarning() string {
	if len(o.sm.Spec.ShutdownNotice) == 0 {
		return ""
	}
	plan, _ := o.inputs.Plan()
	return shutdown.ParseNotices(o.sm.Spec.ShutdownNotice).WholeWindowWarning(shutdown.ForMachine(o.sm.Spec), plan, o.now)
}

// nextMachine implements [preflight.Builder] with the code that creates the real objects.
type nextMachine struct {
	r *Reconciler
	observed
}

func (n nextMachine) Child(ctx context.Context, objects providers.Client, c providers.Source) (obj, template *unstructured.Unstructured, err error) {
	return n.r.newChild(ctx, objects, n.observed, c)
}

func (n nextMachine) Machine(version string) *clusterv1.Machine {
	n.version = version
	return n.newMachine()
}

func (n nextMachine) CheckNames(ctx context.Context) (errs []error) {
	if n.machine != nil {
		return nil
	}
	if _, ok := n.nameConflict.(*clusterv1.Machine); ok {
		errs = append(errs, nameTaken(n.nameConflict))
	}
	_, err := n.r.checkSecretName(ctx, n.observed, n.bootstrapSecretName())
	return append(errs, err)
}

func (n nextMachine) CheckOwner(ctx context.Context, c providers.Source, live bool) error {
	if n.machine != nil {
		return nil
	}
	obj, err := n.r.objects().Get(ctx, c.Kind, n.sm, live)
	if err == nil && obj != nil && !n.ownsChild(obj) {
		return nameTaken(obj)
	}
	return err
}

// lacksRequiredVersion reports whether the bootstrap provider is waiting for the Machine to get a version.
func lacksRequiredVersion(machine *clusterv1.Machine) bool {
	return machine.Spec.Version == "" && providers.RequiresMachineVersion(providers.KindsOf(machine).Bootstrap)
}

// waitForVersion returns the step for a Machine that versionSkewPolicy Wait holds back.
func (o observed) waitForVersion() step {
	next := step{problem: o.versionBlocker}
	if o.versionBlocker.Reason == v1alpha1.ControlPlaneNotStableReason {
		next = waitFor(o.versionBlocker.Reason, "%s", o.versionBlocker.Message)
	}
	next.requeueAt = o.now.Add(preflight.ControlPlaneTTL) // Poll, because the control plane is not watched.
	return next
}
