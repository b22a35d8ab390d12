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

package pool

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// LossesAnnotation holds the [Losses] of a pool as JSON, as long as its WindowFailed condition exists.
const LossesAnnotation = "5spot.finos.org/losses"

// maxNamedLosses is more than a message has room for.
const maxNamedLosses = 64

// Losses names the Machines that have lost Pods or volumes. The WindowFailed condition describes only one of these losses, and the
// Machines are gone soon.
type Losses struct {
	Machines []string `json:"machines,omitempty"`
	// IsIncomplete is true if the Machine that the condition describes may be missing, for example after an upgrade.
	IsIncomplete bool `json:"incomplete,omitempty"`
}

// Losses returns the stored losses. An invalid value counts as missing.
func (p Pool) Losses() Losses {
	text, found := p.GetAnnotations()[LossesAnnotation]
	if !found {
		return Losses{}
	}
	return codec.DecodeOrZero[Losses](text)
}

// With returns the losses with those Machines added that are not named yet.
func (l Losses) With(machines ...string) Losses {
	for _, name := range machines {
		if len(l.Machines) < maxNamedLosses && !slices.Contains(l.Machines, name) {
			l.Machines = append(slices.Clip(l.Machines), name)
		}
	}
	return l
}

// SetOn writes the annotation, or removes it if no Machine is named.
func (l Losses) SetOn(o metav1.Object) {
	annotations := maps.Clone(o.GetAnnotations())
	delete(annotations, LossesAnnotation)
	if len(l.Machines) > 0 {
		annotations = util.MergeMap(annotations, map[string]string{LossesAnnotation: codec.Encode(l)})
	}
	o.SetAnnotations(annotations)
}

// WindowFailure returns the failed window in the WindowFailed condition, with the Machines that have losses, or nil.
func (p Pool) WindowFailure() *v1alpha1.FailedWindow {
	failed := p.FailureIn(WindowFailedCondition)
	losses := p.Losses()
	addsMachine := len(losses.Machines) > 1 || losses.IsIncomplete
	if failed == nil || !addsMachine {
		return failed
	}

	// The list replaces up to half of the details, so that a verdict does not cut it. A message that v0.1.17 has stored ends with
	// its own list.
	const listEnd = 900
	list := status.Shorten(" Machines with losses (see the pool's Events): "+strings.Join(losses.Machines, ", "), listEnd/2)
	failed.Message = status.ShortenMiddle(failed.Message, listEnd-len(list)) + list
	return failed
}
