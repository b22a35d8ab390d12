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

package health

import (
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
)

// OfPause returns the finding about a pause. cause comes from [pause.Cause].
func OfPause(cause string, effect pause.Effect) Finding {
	f := Of(v1alpha1.PoolSchedulePausedReason, sentences.Join(cause, string(effect)))
	if effect != pause.DelaysNothing {
		f.Health = rules[f.Reason].WhileDelaying
	}
	return f
}

// IsPause reports whether the finding is about a pause.
func (f Finding) IsPause() bool {
	return f.Reason == v1alpha1.PausedCondition || f.Reason == v1alpha1.PoolSchedulePausedReason
}

type pausable interface {
	client.Object
	conditions.Getter
}

// PauseCause is like [pause.Cause] for a caller that has not read the Cluster.
func PauseCause(o pausable) string {
	if record := pause.Of(o); record != nil {
		return record.String()
	}
	if conditions.IsTrue(o, v1alpha1.PausedCondition) {
		return conditions.GetMessage(o, v1alpha1.PausedCondition)
	}
	return ""
}

// PauseMessage returns the manager's message about a pause, or only the cause if the verdict has another subject.
func PauseMessage(o pausable) string {
	if verdict, _ := Published(o); verdict.IsPause() {
		return verdict.Message
	}
	return PauseCause(o)
}
