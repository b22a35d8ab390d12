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

// Package rival simulates a concurrent writer of a Node's taints. It keeps changing its own taints with optimistic
// locking while the code under test changes others. Comparing successive versions of the Node shows whether either
// writer dropped or restored a taint of the other.
package rival

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

const (
	prefix = "theirs-"
	// counter is an annotation that identifies the rival's writes: it changes with each of them and with no other
	// write.
	counter = "test.example.com/writes"
	// taints is the number of different taints that the rival adds and removes.
	taints = 6
)

// Rounds is the number of taint changes that a test makes while the rival runs. A write without optimistic locking
// is detected in the first rounds. To find rarer races, run
// `go test -tags=integration ./test/integration/nodetaints -rounds=1000`.
var Rounds = flag.Int("rounds", 50, "number of taint changes to make while a concurrent writer runs")

// Write changes the rival's taints on a Node until stop is closed, and returns the remaining ones as a map from
// key to value. It retries on conflicts, and pauses after each write so that it does not starve other writers.
func Write(ctx context.Context, c client.Client, node string, pause time.Duration, stop <-chan struct{}) (left map[string]string, err error) {
	left = map[string]string{}
	random := rand.New(rand.NewPCG(1, 2))
	var wait time.Duration
	for count := 0; ; {
		select {
		case <-stop:
			return left, nil
		case <-time.After(wait):
		}
		wait = 0
		n := &corev1.Node{}
		if err := c.Get(ctx, client.ObjectKey{Name: node}, n); err != nil {
			return left, fmt.Errorf("reading Node %s: %w", node, err)
		}
		key, value, add := prefix+strconv.Itoa(random.IntN(taints)), strconv.Itoa(count), random.IntN(2) == 0
		n.Spec.Taints = slices.DeleteFunc(n.Spec.Taints, func(t corev1.Taint) bool { return t.Key == key })
		if add {
			n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: key, Value: value, Effect: corev1.TaintEffectNoSchedule})
		}
		metav1.SetMetaDataAnnotation(&n.ObjectMeta, counter, strconv.Itoa(count+1))
		err := c.Update(ctx, n, client.FieldOwner("rival"))
		if apierrors.IsConflict(err) {
			continue
		}
		if err != nil {
			return left, fmt.Errorf("writing Node %s: %w", node, err)
		}
		count, wait = count+1, pause
		delete(left, key)
		if add {
			left[key] = value
		}
	}
}

// Taints returns the rival's taints on a Node as a map from key to value.
func Taints(node *corev1.Node) map[string]string {
	left := map[string]string{}
	for _, t := range rivalTaints(node) {
		left[t.Key] = t.Value
	}
	return left
}

// Compare reports whether the rival wrote the second of two successive versions of a Node. It returns an error if the
// rival changed another writer's taints, or another writer changed the rival's.
func Compare(before, after *corev1.Node) (rival bool, err error) {
	rival = before.Annotations[counter] != after.Annotations[counter]
	switch {
	case rival && !equality.Semantic.DeepEqual(OtherTaints(before), OtherTaints(after)):
		return rival, fmt.Errorf("the rival changed another writer's taints in resourceVersion %s: from %v to %v",
			after.ResourceVersion, before.Spec.Taints, after.Spec.Taints)
	case !rival && !equality.Semantic.DeepEqual(rivalTaints(before), rivalTaints(after)):
		return rival, fmt.Errorf("another writer changed the rival's taints in resourceVersion %s: from %v to %v",
			after.ResourceVersion, before.Spec.Taints, after.Spec.Taints)
	}
	return rival, nil
}

// OtherTaints returns the taints of a Node that do not belong to the rival, in their original order.
func OtherTaints(node *corev1.Node) []corev1.Taint {
	return slices.DeleteFunc(slices.Clone(node.Spec.Taints), func(t corev1.Taint) bool { return strings.HasPrefix(t.Key, prefix) })
}

func rivalTaints(node *corev1.Node) []corev1.Taint {
	return slices.DeleteFunc(slices.Clone(node.Spec.Taints), func(t corev1.Taint) bool { return !strings.HasPrefix(t.Key, prefix) })
}

// Watch calls handle synchronously for every version of a Node after node's resourceVersion, or from its creation
// if that is empty. It runs until stop is called or ctx is done. stop returns an error if a version may have been
// missed.
func Watch(ctx context.Context, c client.WithWatch, node *corev1.Node, handle func(*corev1.Node)) (stop func() error, err error) {
	return versions.Watch(ctx, c, &corev1.NodeList{}, node.ResourceVersion, func(event watch.Event) {
		if n, ok := event.Object.(*corev1.Node); ok && event.Type != watch.Deleted {
			handle(n)
		}
	}, client.MatchingFields{"metadata.name": node.Name})
}
