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

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func FuzzPoolRecordOfNeverForgetsATaint(f *testing.F) {
	for _, text := range []string{"", "3", "{}", "null", `{"stage":"Closing","pods":0}`, `{"schedules":[{"name":"a"}]}`} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		g, machine := NewWithT(t), &metav1.ObjectMeta{Annotations: map[string]string{PoolAnnotation: text}}
		state := PoolRecordOf(machine)
		g.Expect(state.Stage).NotTo(BeEmpty())
		state.SetOn(machine)
		g.Expect(PoolRecordOf(machine)).To(Equal(state))
	})
}
