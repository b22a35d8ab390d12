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

package codec_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"pgregory.net/rapid"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

func TestEncodeDoesNotPanicAfterTheYear9999(t *testing.T) {
	NewWithT(t).Expect(codec.Encode(time.Date(10000, 1, 1, 0, 0, 0, 0, time.UTC))).To(BeEmpty())
}

// The packages sizing and gate test the annotations whose types are unexported.
func TestDecodedAnnotationsCanBeEncodedAgain(t *testing.T) {
	property.CheckN(t, 1000, func(t *rapid.T) {
		g := NewWithT(t)
		md := &clusterv1.MachineDeployment{}
		md.Annotations = map[string]string{
			pool.TaintsAnnotation:      property.JSON[pool.Taints](t, "a"),
			pool.LastStartsAnnotation:  property.JSON[[]v1alpha1.MachineStart](t),
			pool.LossesAnnotation:      property.JSON[pool.Losses](t, "a"),
			shutdown.PoolAnnotation:    property.JSON[shutdown.PoolRecord](t, v1alpha1.NoticeTaintPrefix),
			clusterv1.PausedAnnotation: `{"origin":"kubectl 5spot pause","since":` + property.JSON[time.Time](t) + "}",
		}

		// After an error, these return an empty value.
		ofPool, _ := pool.Of(md).Taints()
		applied, _ := taints.DecodeRecord(property.JSON[[]v1alpha1.NodeTaint](t, "NoSchedule"))

		for _, decoded := range []any{ofPool, applied, pool.Of(md).LastStarts(), pool.Of(md).Losses(), shutdown.PoolRecordOf(md), pause.Of(md)} {
			g.Expect(codec.Encode(decoded)).NotTo(BeEmpty(), "%+v", decoded)
		}
	})
}
