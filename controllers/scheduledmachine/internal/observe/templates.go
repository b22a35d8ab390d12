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
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// templatePollInterval is how often the templates of a Machine without a host are read, because they are not watched.
const templatePollInterval = 30 * time.Second

// awaitsHostFromTemplate reports whether an edit of a template or of the pool would replace the Machine.
func awaitsHostFromTemplate(s state.Snapshot) bool {
	spec := s.ScheduledMachine.Spec
	hasTemplate := spec.InfrastructureRef != nil || spec.BootstrapRef != nil || spec.TemplatesFrom != nil
	startsFromTemplate := hasTemplate && s.Want == schedule.On
	return startsFromTemplate && state.NeverHadHost(s.Machine)
}

// findTemplateEdits reads the templates of a Machine without a host. If an object cannot be read, the Machine is kept until
// the next poll.
func (o *Observer) findTemplateEdits(ctx context.Context, s state.Snapshot) state.Templates {
	objects := o.Objects
	if s.Freshness != state.Live {
		objects.Freshness = memo.Freshness{MaxAge: templatePollInterval, Now: s.Now}
	}

	var err error
	s.Templates.Edited, err = readEditedTemplates(ctx, objects, s)
	hasEdits := err == nil && s.Templates.Edited != providers.Pair[string]{}
	isAccepted := o.preflight.AcceptsEdits(o.subject(s))
	s.Templates.IsPoolAccepted = isAccepted
	s.Templates.HasCorrection = hasEdits && isAccepted
	return s.Templates
}

// readEditedTemplates skips objects that were only just cloned, to save requests while many windows open.
func readEditedTemplates(ctx context.Context, objects providers.Client, s state.Snapshot) (edited providers.Pair[string], _ error) {
	for _, c := range s.Sources.All() {
		clone := s.Children.Get(c.Role)
		if clone == nil || s.Now.Sub(clone.GetCreationTimestamp().Time).Abs() < templatePollInterval {
			continue
		}
		version, err := objects.EditedTemplate(ctx, s.ScheduledMachine, c, clone)
		if err != nil {
			return edited, err
		}
		edited.Set(c.Role, version)
	}
	return edited, nil
}
