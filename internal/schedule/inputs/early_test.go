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

package inputs

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestEarlyStartUsesDurationOrStartHistory(t *testing.T) {
	created := time.Date(2026, 12, 1, 8, 50, 0, 0, time.UTC)
	for _, row := range []struct {
		name, startEarly string
		took             []time.Duration
		early            time.Duration
	}{
		{"unset", "", []time.Duration{time.Minute}, 0},
		{"a fixed duration", "1h30m", []time.Duration{time.Minute}, 90 * time.Minute},
		{"an invalid duration", "-10m", nil, 0},
		{"auto without history", "auto", nil, 10 * time.Minute},
		{"auto rounds up to a minute", "auto", []time.Duration{4*time.Minute + time.Second}, 5 * time.Minute},
		{"auto keeps a whole minute", "auto", []time.Duration{4 * time.Minute}, 4 * time.Minute},
		{"auto uses the second longest start", "auto", []time.Duration{3 * time.Minute, 50 * time.Minute, 7 * time.Minute, 2 * time.Minute, 4 * time.Minute}, 7 * time.Minute},
		{"auto is at most an hour", "auto", []time.Duration{2 * time.Hour, 3 * time.Hour}, time.Hour},
		{"auto is at least a minute", "auto", []time.Duration{0}, time.Minute},
	} {
		t.Run(row.name, func(t *testing.T) {
			var last []v1alpha1.MachineStart
			for _, took := range row.took {
				last = append(last, v1alpha1.MachineStart{Created: metav1.NewTime(created), Ready: metav1.NewTime(created.Add(took))})
			}
			NewWithT(t).Expect(EarlyStart(row.startEarly, last)).To(Equal(row.early))
		})
	}
}
