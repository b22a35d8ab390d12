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

package live

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/nextclosing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/schedules"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/parallel"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// forecastKinds are the kinds of a workload cluster that each forecast reads, apart from Pods.
var forecastKinds = []schema.GroupVersionKind{
	kinds.Node,
	corev1.SchemeGroupVersion.WithKind("Namespace"),
	appsv1.SchemeGroupVersion.WithKind("DaemonSet"),
	policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudget"),
	admissionv1.SchemeGroupVersion.WithKind("ValidatingWebhookConfiguration"),
	admissionv1.SchemeGroupVersion.WithKind("MutatingWebhookConfiguration"),
}

// Forecast holds the next closings of the objects of a command.
type Forecast struct {
	// ByCluster has one report for each Cluster in which a running Node closes.
	ByCluster []nextclosing.Report
	// ByGroup has the reports for each group of objects.
	ByGroup [][]nextclosing.Report
}

// clusterForecast holds the closings of one Cluster, for each group.
type clusterForecast struct {
	plans   [][]nextclosing.Plan
	total   nextclosing.Report
	byGroup []*nextclosing.Report
}

// Foresee returns the next closings of groups of ScheduledMachines, ScheduledPools, SharedSchedules and pools. It omits the
// objects whose inputs the user may not read. Pass all objects of a command in one call, so that each Cluster is read once.
func (r Reader) Foresee(ctx context.Context, groups [][]client.Object, now time.Time) Forecast {
	evaluator := &schedules.Evaluator{Reader: pool.Indexed(r.management), Now: now}
	clusters := map[client.ObjectKey]*clusterForecast{}
	for i, group := range groups {
		for _, plan := range r.plansOf(ctx, evaluator, group...) {
			key := client.ObjectKeyFromObject(plan.Cluster)
			clusters[key] = cmp.Or(clusters[key], &clusterForecast{plans: make([][]nextclosing.Plan, len(groups)), byGroup: make([]*nextclosing.Report, len(groups))})
			clusters[key].plans[i] = append(clusters[key].plans[i], plan)
		}
	}

	parallel.Each(maps.All(clusters), maxConcurrentClusters, func(key client.ObjectKey, c *clusterForecast) {
		selected := withoutRepeatedOwners(slices.Concat(c.plans...))
		forecaster := nextclosing.NewForecaster(r.sourceOf(ctx, key, selected, now))
		c.total = forecaster.Report(ctx, selected)
		for i, plans := range c.plans {
			if len(plans) > 0 {
				c.byGroup[i] = new(forecaster.Report(ctx, withoutRepeatedOwners(plans)))
			}
		}
	})

	result := Forecast{ByGroup: make([][]nextclosing.Report, len(groups))}
	for _, key := range slices.SortedFunc(maps.Keys(clusters), func(a, b client.ObjectKey) int { return cmp.Compare(a.String(), b.String()) }) {
		result.ByCluster = append(result.ByCluster, clusters[key].total)
		for i, report := range clusters[key].byGroup {
			if report != nil {
				result.ByGroup[i] = append(result.ByGroup[i], *report)
			}
		}
	}
	return result
}

// withoutRepeatedOwners keeps the first plan of each owner. A pool can have several schedules.
func withoutRepeatedOwners(plans []nextclosing.Plan) []nextclosing.Plan {
	seen := sets.New[string]()
	return lists.Filter(plans, func(plan nextclosing.Plan) bool {
		defer seen.Insert(plan.Owner)
		return !seen.Has(plan.Owner)
	})
}

// sourceOf starts the reads that each forecast needs.
func (r Reader) sourceOf(ctx context.Context, cluster client.ObjectKey, selected []nextclosing.Plan, now time.Time) nextclosing.Source {
	r.Prefetch(ctx, cluster.Namespace, kinds.MachineDrainRule)
	workload, err := r.workloadClient(ctx, cluster)
	if err != nil {
		return nextclosing.Source{ConnectionErr: err}
	}

	nodes := slices.Concat(lists.Map(selected, nextclosing.Plan.NodeNames)...)
	workload.Prefetch(ctx, metav1.NamespaceAll, forecastKinds...)
	go func() { _, _ = r.listPods(ctx, cluster, podsOn(nodes...)) }() // A later read returns the error.

	return nextclosing.Source{
		Management: r.management, Workload: workload,
		PodsOn: func(node string) ([]corev1.Pod, error) {
			selector := podsOn(nodes...)
			if !slices.Contains(nodes, node) {
				selector = fields.Everything()
			}
			pods, err := r.listPods(ctx, cluster, selector)
			return pods.byNode[node], err
		},
		AllPods: func() ([]corev1.Pod, error) {
			pods, err := r.listPods(ctx, cluster, fields.Everything())
			return pods.all, err
		},
		Plans: sync.OnceValue(func() []nextclosing.Plan { // A selected object can differ from the stored one.
			return withoutRepeatedOwners(slices.Concat(selected, r.plansOfCluster(ctx, cluster, now)))
		}),
	}
}

func (r Reader) plansOfCluster(ctx context.Context, cluster client.ObjectKey, now time.Time) []nextclosing.Plan {
	r.Prefetch(ctx, cluster.Namespace, kinds.Machine, kinds.MachineDeployment, kinds.MachinePool, kinds.ScheduledPool)
	objects := r.listReadable(ctx, cluster.Namespace, kinds.ScheduledMachine, kinds.MachineDeployment, kinds.MachinePool)
	isOfCluster := func(o client.Object) bool {
		if sm, isHost := o.(*v1alpha1.ScheduledMachine); isHost {
			return sm.Spec.ClusterName == cluster.Name
		}
		return pool.Of(o).ClusterName() == cluster.Name
	}
	return r.plansOf(ctx, &schedules.Evaluator{Reader: pool.Indexed(r.management), Now: now}, lists.Filter(objects, isOfCluster)...)
}

// listReadable omits the kinds that cannot be listed. A forecast then assumes that their Nodes stay.
func (r Reader) listReadable(ctx context.Context, namespace string, all ...schema.GroupVersionKind) (objects []client.Object) {
	for _, kind := range all {
		listed, _ := listing.Objects(ctx, r.management, kind, client.InNamespace(namespace))
		objects = append(objects, listed...)
	}
	return objects
}

func (r Reader) plansOf(ctx context.Context, evaluator *schedules.Evaluator, objects ...client.Object) (plans []nextclosing.Plan) {
	for _, o := range objects {
		switch o := o.(type) {
		case *v1alpha1.ScheduledMachine:
			if plan, closes := r.planOfHost(ctx, o, evaluator.Now); closes {
				plans = append(plans, plan)
			}
		case *v1alpha1.ScheduledPool:
			pools, _, _ := schedules.Selected(ctx, evaluator.Reader, o)
			plans = append(plans, r.plansOf(ctx, evaluator, lists.Map(pools, func(p pool.Pool) client.Object { return p.Object })...)...)
		case *v1alpha1.SharedSchedule:
			follows := func(user client.Object) bool { return inputs.Follows(user, client.ObjectKeyFromObject(o)) }
			users := lists.Filter(r.listReadable(ctx, r.namespace, kinds.ScheduledMachine, kinds.ScheduledPool), follows)
			plans = append(plans, r.plansOf(ctx, evaluator, users...)...)
		default:
			if plan, closes := r.planOfPool(ctx, evaluator, pool.Of(o)); closes {
				plans = append(plans, plan)
			}
		}
	}
	return plans
}

// planOfHost takes the spec from sm, which need not be the stored object.
func (r Reader) planOfHost(ctx context.Context, sm *v1alpha1.ScheduledMachine, now time.Time) (nextclosing.Plan, bool) {
	stored, _ := object.Find[v1alpha1.ScheduledMachine](ctx, r.management, client.ObjectKeyFromObject(sm))
	if stored == nil || stored.Status.MachineRef == nil {
		return nextclosing.Plan{}, false
	}

	stored.Spec = sm.Spec
	objects, err := inputs.Read(ctx, r.management, stored)
	if err != nil {
		return nextclosing.Plan{}, false
	}
	objects.Machine, _ = object.Find[clusterv1.Machine](ctx, r.management, client.ObjectKeyFromObject(sm))
	return nextclosing.OfHost(objects, now)
}

func (r Reader) planOfPool(ctx context.Context, evaluator *schedules.Evaluator, p pool.Pool) (nextclosing.Plan, bool) {
	if p.Replicas() == 0 {
		return nextclosing.Plan{}, false
	}

	d, err := evaluator.Decide(ctx, p)
	cluster, clusterErr := inputs.ReadCluster(ctx, r.management, p.GetNamespace(), p.ClusterName())
	machines, machinesErr := p.Machines(ctx, evaluator.Reader)
	if cmp.Or(err, clusterErr, machinesErr) != nil || forecast.LastingObstacle(p, cluster, d) != nil {
		return nextclosing.Plan{}, false
	}
	return nextclosing.OfPool(p, cluster, machines, d)
}
