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

package taints

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestEncodeDatedWritesWhatDecodeDatedReads(t *testing.T) {
	g := NewWithT(t)
	list := []Dated{
		{NodeTaint: v1alpha1.NodeTaint{Key: "a", Effect: "NoSchedule"}},
		{NodeTaint: v1alpha1.NodeTaint{Key: "b", Value: "1", Effect: "NoSchedule"}, Since: time.Date(2027, 1, 5, 7, 0, 0, 0, time.UTC)},
	}
	text := EncodeDated(list)
	g.Expect(text).To(MatchJSON(`{"taints":[{"key":"a","effect":"NoSchedule"},{"key":"b","value":"1","effect":"NoSchedule","since":"2027-01-05T07:00:00Z"}]}`))
	g.Expect(DecodeDated(text)).To(Equal(list))
}

func FuzzDecodeDatedReturnsWhatCanBeStoredAgain(f *testing.F) {
	f.Add(`[{"key":"a","value":"","effect":"NoSchedule"}]`)
	f.Add(`{"taints":[{"key":"a","effect":"NoSchedule","since":"2027-01-05T07:00:00+01:00"}]}`)
	f.Fuzz(func(t *testing.T, text string) {
		list := DecodeDated(text)
		NewWithT(t).Expect(DecodeDated(EncodeDated(list))).To(HaveLen(len(list)))
	})
}
