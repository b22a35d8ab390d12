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
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// editSharedSchedule measures how long an edit of a SharedSchedule takes to reach the ScheduledMachines
// that use it.
func editSharedSchedule(ctx context.Context, n int) (_ []row, err error) {
	env, _, err := startFleet(ctx, environment.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	if _, err := env.AddWorkload(ctx, "bench", controlplane.Options{}); err != nil {
		return nil, err
	}
	opens := time.Now().Add(6 * time.Hour).Truncate(time.Minute)
	hours := &v1alpha1.SharedSchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "hours"}, Spec: environment.Window(opens, opens.Add(time.Hour)),
	}
	if err := env.Client.Create(ctx, hours); err != nil {
		return nil, err
	}
	if err := each(n, "creating ScheduledMachines", func(i int) error {
		return env.Client.Create(ctx, environment.ScheduledMachine("bench", fmt.Sprintf("shared-%d", i), func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: hours.Name}}
		}))
	}); err != nil {
		return nil, err
	}
	if err := untilAll(ctx, env, "ScheduledMachines have a complete status", hasCompleteStatus); err != nil {
		return nil, err
	}

	opens = opens.Add(time.Hour)
	began := time.Now()
	if err := environment.Edit(ctx, env.Client, hours, func(s *v1alpha1.SharedSchedule) { s.Spec = environment.Window(opens, opens.Add(time.Hour)) }); err != nil {
		return nil, err
	}
	if err := untilAll(ctx, env, "ScheduledMachines report the new schedule", func(sm *v1alpha1.ScheduledMachine) bool {
		return hasNextActivation(sm) && sm.Status.NextActivation.Time.Equal(opens)
	}); err != nil {
		return nil, err
	}
	written, err := env.Management.Audit(func(e controlplane.AuditEvent) bool {
		return e.Resource == "scheduledmachines" && e.Subresource == "status" && e.Write() && e.Code == 200 && e.Answered.After(began)
	})
	if err != nil {
		return nil, err
	}
	return []row{
		{"Time until an edited SharedSchedule is in every status", formatDuration(written[len(written)-1].Answered.Sub(began)), fmt.Sprintf("%d ScheduledMachines", n)},
		{"Status writes after the edit", fmt.Sprint(len(written)), fmt.Sprintf("%d ScheduledMachines", n)},
	}, nil
}
