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

// Package registration makes a Node register with the pending taint. It knows where each supported
// kind of bootstrap object takes a taint.
package registration

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

const group = "bootstrap.cluster.x-k8s.io"

// Obstacle explains in a message why [AddPendingTaint] leaves an object of a supported kind unchanged.
const Obstacle = "a worker profile, a file or a command can set the Node's taints"

// adders implements [AddPendingTaint] for each supported kind.
var adders = map[string]func(config object, hold corev1.Taint) (isHeld bool, err error){
	"K0sWorkerConfig": addToK0s,
	"KThreesConfig":   addToK3s,
	"KubeadmConfig":   addToKubeadm,
	"RKE2Config":      addToRKE2,
}

// Supports reports whether [AddPendingTaint] knows a kind of bootstrap object.
func Supports(kind schema.GroupKind) bool {
	return kind.Group == group && adders[kind.Kind] != nil
}

// SupportedKinds lists the supported kinds for a message, in the form "A, B or C".
func SupportedKinds() string {
	kinds := slices.Sorted(maps.Keys(adders))
	last := len(kinds) - 1
	return strings.Join(kinds[:last], ", ") + " or " + kinds[last]
}

// AddPendingTaint changes a bootstrap object so that its Node registers with the pending taint, in addition to the
// user's taints. The taint is never added twice, because a Node with a duplicate taint cannot register.
//
// It returns false and leaves the object unchanged if the kind is not supported, or if it cannot see the taints of the
// Node. The pending taint could then replace or repeat one of them.
func AddPendingTaint(config *unstructured.Unstructured) (isHeld bool, err error) {
	return add(config, corev1.Taint{Key: v1alpha1.PendingTaint, Effect: corev1.TaintEffectNoSchedule})
}

// AddAutomaticHold is like [AddPendingTaint] for the hold that gives way to the Pods that the Node needs. It keeps a
// pending taint that the object already has.
func AddAutomaticHold(config *unstructured.Unstructured) error {
	_, err := add(config, taints.AutomaticHold())
	return err
}

func add(config *unstructured.Unstructured, hold corev1.Taint) (isHeld bool, err error) {
	if !Supports(config.GroupVersionKind().GroupKind()) {
		return false, nil
	}
	return adders[config.GetKind()](config.Object, hold)
}
