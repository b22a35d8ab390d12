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

package doctest_test

import (
	"reflect"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

func TestScheduledPoolExampleShowsEveryField(t *testing.T) {
	g := NewWithT(t)
	page, err := doctest.Read("examples/scheduledpool-all-fields.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	for _, spec := range []any{v1alpha1.ScheduledPoolSpec{}, v1alpha1.Schedule{}, v1alpha1.PoolSize{}} {
		for _, field := range reflect.VisibleFields(reflect.TypeOf(spec)) {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			g.Expect(page.Manifests["scheduledpool-all-fields.yaml"]).To(MatchRegexp(`\b%s:\s`, name))
		}
	}
}
