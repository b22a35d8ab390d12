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

package status

import (
	"context"
	"reflect"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/paused"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/health"
)

// Paused updates the Paused condition and reports whether the reconcile should stop. That is the case if
// the object or its Cluster is paused, or if the condition was just written, which triggers another
// reconcile.
//
// For a paused object that has been reconciled before, Paused also keeps the verdict and status.observedGeneration
// current. Otherwise, tools such as Flux would wait for the object until they time out.
func Paused[T Object](ctx context.Context, c client.Client, cluster *clusterv1.Cluster, o T) (bool, error) {
	isPaused, written, err := paused.EnsurePausedCondition(ctx, c, cluster, o)
	if err != nil || written || !isPaused || !conditions.Has(o, v1alpha1.ReadyCondition) {
		return isPaused || written, err
	}

	before := o.DeepCopyObject().(T)
	observed := observedGeneration(o)
	if *observed != o.GetGeneration() {
		*observed = o.GetGeneration()
		conditions.Delete(o, v1alpha1.StalledCondition) // The spec change may have fixed the problem.
	}
	return true, Write(ctx, Writer{Client: c}, OwnedFields[T]{
		Conditions: []string{v1alpha1.StalledCondition},
		Copy:       func(from, to T) { *observedGeneration(to) = *observedGeneration(from) },
	}, before, o)
}

// observedGeneration returns a pointer to status.observedGeneration, or nil if the object's kind does not
// belong to this provider. Only this provider's kinds have a verdict.
func observedGeneration(o Object) *int64 {
	if health.Stored(o) == nil {
		return nil
	}
	return reflect.ValueOf(statusOf(o)).Elem().FieldByName("ObservedGeneration").Addr().Interface().(*int64)
}
