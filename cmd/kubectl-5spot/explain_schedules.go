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

package main

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

func explainScheduledPool(ctx context.Context, management live.Reader, ref objectRef) ([]explain.Answer, error) {
	pool, err := management.Get(ctx, ref.kind, ref.key())
	if err != nil {
		return nil, err
	}
	answers, err := management.ExplainPool(ctx, pool.(*v1alpha1.ScheduledPool))
	if err != nil {
		return nil, err
	}
	return append(answers, readExceptionWarnings(ctx, management, ref)...), nil
}

// explainSharedSchedule describes the state of a SharedSchedule and lists the objects that use it.
func explainSharedSchedule(ctx context.Context, management live.Reader, ref objectRef) ([]explain.Answer, error) {
	objects, readErr := management.SharedInputs(ctx, ref.key(), schedule.Shared{})
	if objects.SharedSchedule == nil || isUnreachable(readErr) {
		return nil, readErr
	}
	plan, errs := objects.Plan()
	name, state := ref.describe(ref.namespace), plan.At(time.Now())
	summary := map[schedule.Wants]string{schedule.On: " is active.", schedule.Off: " is inactive."}[state.Wants]
	current := explain.Answer{Says: name + cmp.Or(summary, " is not in effect."), Because: []string{state.Message}}
	for _, err := range errs {
		current.Because = append(current.Because, err.Error())
	}
	if readErr != nil {
		current = explain.Answer{Says: name + " could not be evaluated.", Because: []string{
			readErr.Error(), "The controller reports: " + cmp.Or(conditions.GetMessage(objects.SharedSchedule, v1alpha1.ReadyCondition), "no status yet"),
		}}
	}

	members, importers, err := findUsers(ctx, management, ref.key())
	users := explain.Answer{Says: "These objects use it:"}
	for _, member := range members {
		users.Because = append(users.Because, member.describe(ref.namespace)+" follows the schedule.")
	}
	for _, importer := range importers {
		users.Because = append(users.Because, importer.describe(ref.namespace)+" imports the exceptions.")
	}
	if len(users.Because) == 0 {
		users.Says = "No object was found that uses it."
	}
	if err != nil {
		users.Because = append(users.Because, fmt.Sprintf("Other objects may use it: %v.", err))
	}
	return append([]explain.Answer{current, users}, exceptionWarnings(plan)...), nil
}

// readExceptionWarnings returns the warnings for a ScheduledMachine or ScheduledPool. It returns none if the user
// cannot read all parts of the schedule, because the rest of the explanation does not depend on them.
func readExceptionWarnings(ctx context.Context, management live.Reader, ref objectRef) []explain.Answer {
	target, err := findTarget(ctx, management, ref)
	if err != nil {
		return nil
	}
	return exceptionWarnings(target.compile(nil, nil))
}

// exceptionWarnings returns a section about likely mistakes in the exceptions, if there are any.
func exceptionWarnings(plan *schedule.Plan) []explain.Answer {
	warnings := plan.ExceptionWarnings(time.Now())
	if len(warnings) == 0 {
		return nil
	}
	return []explain.Answer{{Says: "The exceptions of the schedule may not work as intended.", Because: warnings}}
}
