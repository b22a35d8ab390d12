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

package explain

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/scheduled"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/selection"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/closing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/bookings"
)

// explainScheduledPool describes a ScheduledPool and its pools, which it also returns. Unless cluster is empty, it omits
// the other Clusters.
func explainScheduledPool(ctx context.Context, management live.Reader, ref selection.Ref, cluster string) ([]situation.Answer, []pool.Pool, error) {
	o, err := management.Get(ctx, ref.Kind, ref.Key())
	if err != nil {
		return nil, nil, err
	}

	sp := o.(*v1alpha1.ScheduledPool)
	if cluster != "" {
		limitToCluster(&sp.Spec, cluster)
	}

	answers, err := management.ExplainPool(ctx, sp)
	if err != nil {
		return nil, nil, err
	}

	pools, _ := management.PoolsOf(ctx, sp) // The answers report the error.
	answers = append(answers, explainBookingsOf(ctx, management, sp, sp)...)
	return append(answers, explainNoticeAndExceptions(ctx, management, ref)...), pools, nil
}

// limitToCluster makes a ScheduledPool select only the pools that it has in one of its Clusters.
func limitToCluster(spec *v1alpha1.ScheduledPoolSpec, cluster string) {
	spec.ClusterName = cluster
	if spec.ClusterSelector != nil {
		spec.Selector = cmp.Or(spec.PoolSelector, &metav1.LabelSelector{})
		spec.ClusterSelector = nil
		spec.PoolSelector = nil
	}
}

// explainPool describes a MachineDeployment or MachinePool, and then each of its ScheduledPools. It also returns the pool.
func explainPool(ctx context.Context, management live.Reader, ref selection.Ref) ([]situation.Answer, []pool.Pool, error) {
	o, err := management.Get(ctx, ref.Kind, ref.Key())
	if err != nil {
		return nil, nil, err
	}

	answers, schedules, err := management.ExplainSchedulesOf(ctx, o)
	withSchedule := o
	if len(schedules) > 0 {
		withSchedule = schedules[0]
	}

	answers = append(answers, explainBookingsOf(ctx, management, o, withSchedule)...)
	for _, sp := range schedules {
		for _, a := range explainNoticeAndExceptions(ctx, management, selection.RefTo(kinds.ScheduledPool, sp)) {
			if len(schedules) > 1 {
				a.Says = "ScheduledPool " + sp.Name + ": " + a.Says
			}
			answers = append(answers, a)
		}
	}

	p := pool.Of(o)
	return append(answers, situation.VariableTaints(management.TaintsOfPool(ctx, p))...), []pool.Pool{p}, err
}

// explainSharedSchedule describes the state of a SharedSchedule and lists the objects that use it.
func explainSharedSchedule(ctx context.Context, management live.Reader, ref selection.Ref) ([]situation.Answer, error) {
	objects, readErr := management.SharedInputs(ctx, ref.Key(), schedule.Shared{})
	if objects.SharedSchedule == nil || cli.IsUnreachable(readErr) {
		return nil, readErr
	}

	plan, errs := objects.Plan()
	name, state := ref.Describe(ref.Namespace), plan.At(time.Now())
	summary := map[schedule.Wants]string{schedule.On: " is active.", schedule.Off: " is inactive."}[state.Wants]
	current := situation.Answer{Says: name + cmp.Or(summary, " is not in effect."), Because: []string{state.Message}}
	for _, err := range errs {
		current.Because = append(current.Because, err.Error())
	}

	if readErr != nil {
		current = situation.Answer{Says: name + " could not be evaluated.", Because: []string{
			readErr.Error(), "The controller reports: " + cmp.Or(conditions.GetMessage(objects.SharedSchedule, v1alpha1.ReadyCondition), "no status yet"),
		}}
	}

	members, importers, err := scheduled.FindUsers(ctx, management, ref.Key())
	users := situation.Answer{Says: "These objects use it:"}
	for _, member := range members {
		users.Because = append(users.Because, member.Describe(ref.Namespace)+" follows the schedule.")
	}

	for _, importer := range importers {
		users.Because = append(users.Because, importer.Describe(ref.Namespace)+" imports the exceptions.")
	}

	if len(users.Because) == 0 {
		users.Says = "No object was found that uses it."
	}
	if err != nil {
		users.Because = append(users.Because, fmt.Sprintf("Other objects may use it: %v.", err))
	}
	return append([]situation.Answer{current, users}, exceptionWarnings(plan)...), nil
}

// explainNoticeAndExceptions returns the last sections for a ScheduledMachine or ScheduledPool. It returns none if the
// user cannot read all parts of the schedule, because the rest of the explanation does not depend on them.
func explainNoticeAndExceptions(ctx context.Context, management live.Reader, ref selection.Ref) []situation.Answer {
	target, err := scheduled.ReadTarget(ctx, management, ref)
	if err != nil {
		return nil
	}
	plan := target.Compile(nil, nil)
	return slices.Concat(explainNotice(target, plan), exceptionWarnings(plan))
}

// explainBookingsOf lists the Bookings of a ScheduledMachine, a ScheduledPool or a pool, in the time zone of a
// schedule. The section is omitted if they cannot be read, because the conditions name a Booking that is in effect.
func explainBookingsOf(ctx context.Context, management live.Reader, o, withSchedule client.Object) []situation.Answer {
	all, err := management.BookingsOf(ctx, o, time.Now())
	if err != nil || len(all) == 0 {
		return nil
	}
	return []situation.Answer{{Says: "These Bookings add hours:", Because: bookings.Describe(all, management.ZoneOf(ctx, withSchedule))}}
}

func explainBooking(ctx context.Context, management live.Reader, ref selection.Ref, zone *time.Location) ([]situation.Answer, error) {
	b, err := management.Get(ctx, ref.Kind, ref.Key())
	if err != nil {
		return nil, err
	}
	return situation.InZone(zone.String(), situation.Booking(b.(*v1alpha1.Booking))), nil
}

func explainNotice(target scheduled.Target, plan *schedule.Plan) []situation.Answer {
	if len(target.Notices) == 0 {
		return nil
	}
	a := situation.Answer{Says: "The schedule has a shutdown notice.", Because: situation.Notices(target.Notices)}
	if warning := closing.ParseNotices(target.Notices).WholeWindowWarning(target.Shutdown, plan, time.Now()); warning != "" {
		a.Because = append(a.Because, warning+".")
	}
	return []situation.Answer{a}
}

// exceptionWarnings returns a section about likely mistakes in the exceptions, if there are any.
func exceptionWarnings(plan *schedule.Plan) []situation.Answer {
	warnings := plan.ExceptionWarnings(time.Now())
	if len(warnings) == 0 {
		return nil
	}
	return []situation.Answer{{Says: "The exceptions of the schedule may not work as intended.", Because: warnings}}
}
