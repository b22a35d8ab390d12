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

package nodegate

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// tolerating returns a Pod spec that tolerates one single-letter taint key for each letter of keys.
func tolerating(keys string) (spec corev1.PodSpec) {
	for _, key := range keys {
		spec.Tolerations = append(spec.Tolerations, corev1.Toleration{Key: string(key), Operator: corev1.TolerationOpExists})
	}
	return spec
}

func TestMarkNotTolerated(t *testing.T) {
	for _, row := range []struct {
		name string
		// tolerated has one entry for each of the gates a, b and c: the taint keys that the gate's DaemonSet tolerates.
		tolerated []string
		manager   *corev1.Pod
		// want is the start of the last gate's message. The other gates must have none.
		want string
	}{
		{"tolerated", []string{"a"}, nil, ""},
		{"not tolerated", []string{""}, nil,
			"DaemonSet ns/a does not tolerate the taint, so the NodeGate taints no Node. Add the toleration {key: a, operator: Exists}"},
		{"the newer gate waits for the older", []string{"ab", "b"}, nil, ""},
		{"the older gate waits for the newer", []string{"a", "ab"}, nil, ""},
		{"two gates block each other", []string{"a", "b"}, nil, "This NodeGate and NodeGate a would block each other. DaemonSet ns/a does not"},
		{"three gates form a cycle", []string{"ac", "ab", "bc"}, nil, "This NodeGate and NodeGate b would block each other"},
		{"the manager tolerates the taint", []string{"a"}, &corev1.Pod{Spec: tolerating("a")}, ""},
		{"the manager does not tolerate the taint", []string{"a"}, &corev1.Pod{}, "The manager's Deployment"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			var gates []*runningGate
			for i, keys := range row.tolerated {
				ds := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "abc"[i : i+1]}}
				ds.Spec.Template.Spec = tolerating(keys)
				gates = append(gates, &runningGate{
					object: &v1alpha1.NodeGate{ObjectMeta: ds.ObjectMeta}, policy: gate.Policy{Key: gate.Key(ds.Name)}, daemonSets: []requiredDaemonSet{{DaemonSet: ds}},
				})
			}
			markNotTolerated(gates, row.manager)
			for i, running := range gates {
				if i == len(gates)-1 && row.want != "" {
					g.Expect(running.notTolerated).To(HavePrefix(row.want))
				} else {
					g.Expect(running.notTolerated).To(BeEmpty())
				}
			}
		})
	}
}
