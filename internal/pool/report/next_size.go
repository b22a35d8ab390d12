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

package report

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/instants"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
)

// setNextSize sets the first time at which any of the pools changes its size, and the sum of their sizes from then on.
func setNextSize(st *v1alpha1.ScheduledPoolStatus, listed, omitted []v1alpha1.PoolStatus) {
	all := slices.Concat(listed, omitted)
	var first time.Time
	for i := range all {
		first = instants.Earliest(first, all[i].NextSizeTime.Time)
	}

	if first.IsZero() {
		return
	}

	var total sizing.Size
	for i := range all {
		text := all[i].Size
		if all[i].NextSizeTime.Time.Equal(first) {
			text = all[i].NextSize
		}
		size, _ := sizing.ParseSize(text) // The text comes from sizing.Size.String.
		total = sizing.Sum(total, size)
	}

	st.NextSizeTime = metav1.NewTime(first)
	st.NextSize = total.String()
}
