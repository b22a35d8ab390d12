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

package shutdown

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func rewriteStart(value string) string {
	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.ShutdownSinceAnnotation: value}}}
	StartOf(&v1alpha1.ScheduledMachine{}, machine).SetOn(&machine.ObjectMeta)
	return machine.Annotations[v1alpha1.ShutdownSinceAnnotation]
}

func FuzzStartKeepsReleasedValuesAndDropsInvalidOnes(f *testing.F) {
	f.Add(noon.UnixNano(), "yesterday")
	f.Add(noon.UnixNano()+123456780, "")
	f.Fuzz(func(t *testing.T, nanoseconds int64, text string) {
		g, released := NewWithT(t), time.Unix(0, nanoseconds).UTC().Format(time.RFC3339Nano)
		g.Expect(rewriteStart(released)).To(Equal(released))
		g.Expect(rewriteStart(text + "?")).To(BeEmpty())
	})
}
