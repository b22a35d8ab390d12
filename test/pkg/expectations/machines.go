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

package expectations

import (
	"context"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	dto "github.com/prometheus/client_model/go"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/fault"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// WaitForPhase waits until a ScheduledMachine reports the phase for its current generation.
func WaitForPhase(ctx context.Context, c client.Client, sm *v1alpha1.ScheduledMachine, phase v1alpha1.Phase) {
	GinkgoHelper()
	Eventually(Get(ctx, c, sm)).Should(HavePhase(phase))
}

// HavePhase matches a ScheduledMachine that reports the phase for its current generation.
func HavePhase(phase v1alpha1.Phase) types.GomegaMatcher {
	// Check a condition's generation, because a failed reconcile does not update status.observedGeneration.
	return And(HaveField("Status.Phase", phase), WithTransform(func(sm *v1alpha1.ScheduledMachine) string {
		return environment.Condition(sm, v1alpha1.ScheduleActiveCondition)
	}, Not(BeEmpty())))
}

// ChildKinds returns a function that lists the kinds of a ScheduledMachine's existing child objects, sorted.
func ChildKinds(ctx context.Context, c client.Client, sm client.Object) func(Gomega) []string {
	return func(g Gomega) []string {
		kinds := []string{}
		for kind, o := range map[string]client.Object{
			"Machine": &clusterv1.Machine{}, "HostMachine": &infrav1.HostMachine{}, "HostConfig": &hostbootstrapv1.HostConfig{},
		} {
			switch err := c.Get(ctx, client.ObjectKeyFromObject(sm), o); {
			case err == nil:
				kinds = append(kinds, kind)
			case !apierrors.IsNotFound(err):
				g.Expect(err).NotTo(HaveOccurred())
			}
		}
		slices.Sort(kinds)
		return kinds
	}
}

// Reconcile triggers a reconcile of a ScheduledMachine and waits until the in-process controllers are idle. A test can
// then assert that something did not happen, without sleeping.
func Reconcile(ctx context.Context, c client.Client, sm *v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	reconciles := map[string]float64{"scheduledmachine": 0, "nodetaints": 0}
	for controller := range reconciles {
		reconciles[controller] = Metric("controller_runtime_reconcile_total", controller)(Default)
	}
	Edit(ctx, c, sm, func(sm *v1alpha1.ScheduledMachine) {
		metav1.SetMetaDataAnnotation(&sm.ObjectMeta, "test/look", time.Now().String())
	})
	for controller, before := range reconciles {
		Eventually(Metric("controller_runtime_reconcile_total", controller)).Should(BeNumerically(">", before))
	}
	Eventually(Metric("controller_runtime_active_workers")).Should(BeZero())
}

// UnchangedByReconcile returns a function that triggers a reconcile and reports whether the ScheduledMachine
// stayed unchanged.
func UnchangedByReconcile(ctx context.Context, c client.Client, sm *v1alpha1.ScheduledMachine) func(Gomega) bool {
	return func(g Gomega) bool {
		Reconcile(ctx, c, sm)
		before := sm.ResourceVersion
		return Get(ctx, c, sm)(g).ResourceVersion == before
	}
}

// Metric returns a function that sums the series of an in-process counter or gauge that have all the given label
// values.
func Metric(name string, labels ...string) func(Gomega) float64 {
	return func(g Gomega) (sum float64) {
		families, err := metrics.Registry.Gather()
		g.Expect(err).NotTo(HaveOccurred())
		for _, family := range families {
			for _, m := range family.GetMetric() {
				other := func(value string) bool {
					return !slices.ContainsFunc(m.GetLabel(), func(l *dto.LabelPair) bool { return l.GetValue() == value })
				}
				if family.GetName() == name && !slices.ContainsFunc(labels, other) {
					sum += m.GetCounter().GetValue() + m.GetGauge().GetValue()
				}
			}
		}
		return sum
	}
}

// Proxy starts a fault-injection proxy in front of an API server.
func Proxy(target *rest.Config) *fault.Proxy {
	GinkgoHelper()
	proxy, err := fault.New(target)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(proxy.Close()).To(Succeed()) })
	return proxy
}

// ManagerProxy starts a fault-injection proxy that accesses the management cluster with the manager's RBAC
// permissions.
func ManagerProxy(env *environment.Environment) *fault.Proxy {
	GinkgoHelper()
	config, err := env.ManagerConfig()
	Expect(err).NotTo(HaveOccurred())
	return Proxy(config)
}

// AddProxiedWorkload starts a workload cluster whose kubeconfig Secret points to a fault-injection proxy. Only the
// returned client and the cluster's own controllers bypass the proxy.
func AddProxiedWorkload(ctx context.Context, env *environment.Environment, name string, options controlplane.Options) (*environment.Workload, *fault.Proxy) {
	GinkgoHelper()
	options.Name, options.SharedEtcd, options.Out = name, env.Management, GinkgoWriter
	cp, err := controlplane.Start(ctx, options)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(cp.Stop()).To(Succeed()) })
	w, proxy := &environment.Workload{ControlPlane: cp}, Proxy(cp.Config())
	w.Client, err = client.NewWithWatch(cp.Config(), client.Options{Scheme: environment.NewScheme()})
	Expect(err).NotTo(HaveOccurred())
	w.Cluster, err = env.Register(ctx, name, proxy.Config())
	Expect(err).NotTo(HaveOccurred())
	return w, proxy
}
