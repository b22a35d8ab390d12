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

package desired

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/preflight"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/state"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
)

// ChangedFields returns the spec fields that have changed since the Machine was created and cannot be
// updated in place. They apply to the next Machine.
func ChangedFields(s state.Snapshot) []string {
	var changed []string
	spec := s.FilledSpec()
	// If the hash is unchanged, a webhook or a provider caused any difference, and the next Machine would have it too.
	if providers.HashOf(s.Machine) != providers.MachineHash(spec) {
		// Cluster API adds a "v" prefix to the Machine's version if it is missing.
		if spec.Version != "" && "v"+strings.TrimPrefix(spec.Version, "v") != s.Machine.Spec.Version {
			changed = append(changed, s.FromPool.VersionField())
		}
		if spec.FailureDomain != "" && spec.FailureDomain != s.Machine.Spec.FailureDomain {
			changed = append(changed, s.FromPool.FailureDomainField())
		}
	}

	isAdopted := !providers.HashOf(s.Machine).IsKnown()
	recorded := templates.RecordedOn(s.Machine)
	recorded.Pool = cmp.Or(recorded.Pool, s.FromPool.Copied.Pool) // An upgrade from v0.1.9 makes no Machine outdated.
	if !isAdopted && !equality.Semantic.DeepEqual(recorded, s.FromPool.Copied) {
		changed = append(changed, "the labels and taints from spec.templatesFrom")
	}

	for _, c := range s.Sources.All() {
		if !s.MachineUses(c) { // The spec now specifies a different kind.
			changed = append(changed, sourceField(s, c))
			continue
		}
		obj := s.Children.Get(c.Role)
		if obj == nil || !providers.HashOf(obj).IsKnown() {
			continue // The object is missing, which the Machine's own conditions report, or it was adopted.
		}
		hash := providers.HashOf(obj)
		if hash.Spec != c.Hash.Spec {
			changed = append(changed, sourceField(s, c))
		}
		if hash.Hold != c.Hash.Hold {
			changed = append(changed, "spec.holdUntilTainted")
		}
	}
	return changed
}

func sourceField(s state.Snapshot, c providers.Source) string {
	if c.IsFromPool {
		return fmt.Sprintf("the %s template of MachineDeployment %s", c.Role, s.FromPool.Pool)
	}
	return "spec." + c.SpecField()
}

// IsBehindControlPlane reports whether the next Machine gets the control plane's version, and that version is later than
// the current Machine's.
func IsBehindControlPlane(s state.Snapshot, nextVersion string) bool {
	next := preflight.Subject{ScheduledMachine: s.ScheduledMachine, Sources: s.Sources, FromPool: s.FromPool}
	return next.FollowsControlPlane() && preflight.IsOlder(s.Machine.Spec.Version, nextVersion)
}

// IsOutdated reports whether the Machine was created from another spec. Unlike [ChangedFields], the hash also reveals
// a version or failure domain that was removed from the spec.
func IsOutdated(s state.Snapshot) bool {
	hash := providers.HashOf(s.Machine)
	hasOtherHash := hash.IsKnown() && hash != providers.MachineHash(s.FilledSpec())
	return hasOtherHash || len(ChangedFields(s)) > 0
}
