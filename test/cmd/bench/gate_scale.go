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

package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

const (
	gateCount = 5
	// gateRestPeriod covers two status intervals of a NodeGate.
	gateRestPeriod = 21 * time.Second
	// withoutPodAndNodeAdmission is the flag for an API server that has simulated Pods and Nodes, but no controllers.
	withoutPodAndNodeAdmission = "--disable-admission-plugins=PodSecurity,ServiceAccount,TaintNodesByCondition"
)

// scaleGates measures five NodeGates in a cluster with a tenth of the given number of Nodes, and in one with all of them.
func scaleGates(ctx context.Context, size int) ([]row, error) {
	small, err := measureGates(ctx, max(size/10, 1))
	if err != nil {
		return nil, err
	}
	large, err := measureGates(ctx, size)
	return append(small, large...), err
}

func measureGates(ctx context.Context, n int) (_ []row, err error) {
	port, err := ports.Reserve()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, ports.Release(port)) }()
	env, manager, err := startFleetWith(ctx, environment.Options{}, "", "--insecure-diagnostics", "--diagnostics-address="+port.Address())
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	workload, err := env.AddWorkload(ctx, "bench", controlplane.Options{ExtraArgs: []string{withoutPodAndNodeAdmission}})
	if err != nil {
		return nil, err
	}
	gates, err := populateGatedCluster(ctx, workload.Client, n)
	if err != nil {
		return nil, err
	}
	before, err := process.UsageOf(manager.Pid())
	if err := errors.Join(err, createGates(ctx, env, n, gates...)); err != nil {
		return nil, err
	}
	started, err := scrapeGateMetrics(port.Address())
	if err != nil {
		return nil, err
	}
	setActivity("counting writes at rest")
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-time.After(gateRestPeriod):
	}
	rested, err := scrapeGateMetrics(port.Address())
	if err != nil {
		return nil, err
	}
	after, err := process.UsageOf(manager.Pid())
	sample := fmt.Sprintf("%d NodeGates, %d Nodes", gateCount, n)
	return []row{
		{"Median decision of a NodeGate", rested.medianDecision, sample},
		{"Additional peak memory of the manager", fmt.Sprintf("%d MiB", (after.Peak-before.Resident)>>20), sample},
		{"Writes at rest in " + formatDuration(gateRestPeriod), fmt.Sprint(rested.writes - started.writes), sample},
	}, err
}

// populateGatedCluster creates n Nodes, and DaemonSets with a Ready Pod on each. It returns a NodeGate for each DaemonSet.
func populateGatedCluster(ctx context.Context, c client.Client, n int) (gates []*v1alpha1.NodeGate, err error) {
	if err := each(n, "registering Nodes", func(i int) error { return c.Create(ctx, newGatedNode(i)) }); err != nil {
		return nil, err
	}
	for i := range gateCount {
		ds := environment.DaemonSet(fmt.Sprint("agent-", i))
		ds.Spec.Template.Spec.NodeSelector = map[string]string{corev1.LabelOSStable: "linux"}
		if err := c.Create(ctx, ds); err != nil {
			return nil, err
		}
		if err := each(n, "starting the Pods of "+ds.Name, func(i int) error {
			return createReadyPod(ctx, c, environment.DaemonPod(ds, nodeName(i)))
		}); err != nil {
			return nil, err
		}
		gates = append(gates, environment.NodeGate(ds))
	}
	return gates, nil
}

// newGatedNode returns a Node that has passed all gates, and so has their records, which the manager must cache.
func newGatedNode(index int) *corev1.Node {
	node := newSimulatedNode(nodeName(index))
	node.Status.NodeInfo.BootID = string(uuid.NewUUID())
	for i := range gateCount {
		ds := environment.DaemonSet(fmt.Sprint("agent-", i))
		metav1.SetMetaDataAnnotation(&node.ObjectMeta, gate.Key(environment.NodeGate(ds).Spec.Taint.Key).Annotation(),
			fmt.Sprintf(`{"bootID":%q,"readyWith":%q}`, node.Status.NodeInfo.BootID, client.ObjectKeyFromObject(ds)))
	}
	return node
}

// gateMetrics holds values from the manager's metrics endpoint.
type gateMetrics struct {
	// writes counts the manager's write requests to all clusters.
	writes         float64
	medianDecision string
}

func scrapeManager(address string) (map[string]*dto.MetricFamily, error) {
	response, err := http.Get("http://" + address + "/metrics")
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	parser := expfmt.NewTextParser(model.LegacyValidation)
	return parser.TextToMetricFamilies(response.Body)
}

func scrapeGateMetrics(address string) (m gateMetrics, err error) {
	families, err := scrapeManager(address)
	if err != nil {
		return m, err
	}
	for _, series := range families["rest_client_requests_total"].GetMetric() {
		for _, label := range series.GetLabel() {
			if label.GetName() == "method" && label.GetValue() != http.MethodGet {
				m.writes += series.GetCounter().GetValue()
			}
		}
	}
	for _, series := range families["caap5spot_nodegate_decision_duration_seconds"].GetMetric() {
		for _, bucket := range slices.Backward(series.GetHistogram().GetBucket()) {
			if 2*bucket.GetCumulativeCount() >= series.GetHistogram().GetSampleCount() {
				m.medianDecision = fmt.Sprintf("at most %.0f µs", bucket.GetUpperBound()*1e6)
			}
		}
	}
	if m.writes == 0 || m.medianDecision == "" {
		return m, errors.New("the manager exports no metrics about its writes or decisions")
	}
	return m, nil
}
