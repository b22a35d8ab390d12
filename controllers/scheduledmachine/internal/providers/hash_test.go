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

package providers

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func FuzzSourceHashKeepsEveryStoredValue(f *testing.F) {
	for _, value := range []string{"", "0123456789abcdef", "0123456789abcdef-hold", "-hold", "x-hold-hold"} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		g, hash := NewWithT(t), HashOf(&metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.SourceHashAnnotation: value}})
		g.Expect(hash.String()).To(Equal(value))
		g.Expect(hash.IsKnown()).To(Equal(value != ""))
		g.Expect(hash.Hold).To(Equal(strings.HasSuffix(value, "-hold")))
	})
}
