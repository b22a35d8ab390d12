//go:build extended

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

package operations_test

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/sizing"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var _ = It("A move of a paused fleet keeps its hosts and its pauses", expectations.Periodic, func() {
	_, target := expectations.Start(environment.Options{ControllerManager: true})
	start(environment.Options{ControllerManager: true})
	publish()
	run("cp -r bin/repository/addon-5spot .config/cluster-api/repository/")
	initialize(later)
	restartManager()
	p := createPair("closing", environment.AlwaysOpen(), "1h", "2h")
	p.waitUntilReady()
	p.stop()
	haveNotices := func(count int) OmegaMatcher {
		return And(HaveLen(2), HaveEach(WithTransform(func(n corev1.Node) []string { return noticesOf(&n) }, HaveLen(count))))
	}
	Eventually(nodes).Should(haveNotices(1))
	run("kubectl 5spot pause --all -A")
	Eventually(nodes).Should(haveNotices(0))
	before := nodes()

	moveTo(target)
	Eventually(condition(p.md, pool.ReplicasScheduledCondition)).Should(Equal("False/" + sizing.SchedulePausedReason))
	Eventually(condition(p.sm, v1alpha1.PausedCondition)).Should(HavePrefix("True/"))
	Eventually(condition(p.sm, v1alpha1.NodeTaintedCondition)).Should(HavePrefix("True/"))
	Consistently(nodes).Should(haveNotices(0))

	forecast := outputOf("kubectl 5spot unpause --all -A")
	Expect(strings.Count(forecast, ", with a grace period of 1h")).To(Equal(2), forecast)
	Eventually(nodes).Should(haveNotices(1))
	Expect(nodes()).To(HaveExactElements(HaveField("UID", before[0].UID), HaveField("UID", before[1].UID)))
	Expect(machineCreationsAndDeletions()).To(HaveLen(2), "clusterctl creates each Machine once")
})
