//go:build integration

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

package admission

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("A ScheduledPool gets one admission warning if inside is smaller than outside, or is 0 without outside", func(ctx context.Context) {
	c, warned := expectations.ClientWithWarnings(cluster.Config())
	warning := ConsistOf(ContainSubstring("list the hours in which the pool runs"))
	onlyRaises := ConsistOf(ContainSubstring("spec.inside alone only raises a pool"))
	for _, row := range []struct {
		sizes string
		want  OmegaMatcher
	}{
		{"inside: {replicas: 0}, outside: {replicas: 3}", warning},
		{"inside: {min: 0, max: 20}, outside: {min: 3, max: 20}", warning},
		{"inside: {replicas: 0}, outside: {min: 0, max: 5}", warning},
		{"inside: {replicas: 3}, outside: {replicas: 1}", BeEmpty()},
		{"inside: {replicas: 3}, outside: {replicas: 3}", BeEmpty()},
		{"inside: {replicas: 5}, outside: {min: 0, max: 20}", BeEmpty()},
		{"inside: {min: 0, max: 20}, outside: {replicas: 1}", BeEmpty()},
		{"inside: {replicas: 0}", onlyRaises},
		{"inside: {min: 0, max: 0}", onlyRaises},
		{"inside: {min: 0, max: 5}", BeEmpty()},
		{"inside: {replicas: 1}", BeEmpty()},
		{"outside: {replicas: 3}", BeEmpty()},
	} {
		object := parse(`{apiVersion: 5spot.finos.org/v1alpha1, kind: ScheduledPool, metadata: {namespace: default, name: weekends},
			spec: {clusterName: dev, machineDeployment: workers, schedule: {daysOfWeek: [sat-sun], hoursOfDay: ["0-23"]}, ` + row.sizes + `}}`)
		Eventually(func(g Gomega) []string {
			*warned = nil
			g.Expect(try(ctx, c, object)).To(Succeed())
			return *warned
		}).Should(row.want, row.sizes)
	}
})
