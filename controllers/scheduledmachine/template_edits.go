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
	"time"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// templatePollInterval is how often the templates of a Machine without a host are read, because they are not watched.
const templatePollInterval = 30 * time.Second

// awaitsHostFromTemplate reports whether an edit of a template would replace the Machine.
func (o observed) awaitsHostFromTemplate() bool {
	hasTemplate := o.sm.Spec.InfrastructureRef != nil || o.sm.Spec.BootstrapRef != nil
	return hasTemplate && o.want == schedule.On && o.machine != nil && neverHadHost(o.machine)
}

// findCorrection sets editedTemplates and hasCorrection. If an object cannot be read, the Machine is kept until the next poll.
func (r *Reconciler) findCorrection(ctx context.Context, o observed) observed {
	objects := r.objects()
	if !o.live {
		objects.Freshness = memo.Freshness{MaxAge: templatePollInterval, Now: o.now}
	}
	var err error
	o.editedTemplates, err = o.readEditedTemplates(ctx, objects)
	hasEdits := err == nil && o.editedTemplates != providers.Pair[string]{}
	if hasEdits && o.children.Infrastructure != nil && r.preflight.AcceptsEdits(r.subject(o)) {
		host, err := objects.ProviderID(ctx, o.children.Infrastructure) // The Machine shows a host only once it is provisioned.
		o.hasCorrection = err == nil && host == ""
	}
	return o
}

// readEditedTemplates skips objects that were only just cloned, to save requests while many windows open.
func (o observed) readEditedTemplates(ctx context.Context, objects providers.Client) (edited providers.Pair[string], _ error) {
	for _, c := range o.sources.All() {
		clone := o.children.Get(c.Role)
		if clone == nil || o.now.Sub(clone.GetCreationTimestamp().Time).Abs() < templatePollInterval {
			continue
		}
		version, err := objects.EditedTemplate(ctx, o.sm, c, clone)
		if err != nil {
			return edited, err
		}
		edited.Set(c.Role, version)
	}
	return edited, nil
}
