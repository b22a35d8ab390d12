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

package fleet_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetmodel"
)

// office is a Cluster with one ScheduledMachine and a pool of three.
type office struct {
	*fleetmodel.Model
	g       Gomega
	cluster *clusterv1.Cluster
	desk    *fleetmodel.Machine
	workers *fleetmodel.Pool
}

// newOffice returns the fleet on Monday at 07:00, before anything has started.
func newOffice(t *testing.T) *office {
	m, err := fleetmodel.New(t.Context())
	g := NewWithT(t)
	g.Expect(err).NotTo(HaveOccurred())
	cluster := m.AddCluster("dev")
	o := &office{m, g, cluster, m.AddMachine(cluster, "desk"), m.AddPool(cluster, "workers", 3)}
	m.Clock.SetTime(fleetmodel.Monday.Add(7 * time.Hour))
	g.Expect(m.Reconcile()).To(Succeed())
	return o
}

// runUntil advances the clock to a time of day in steps of five minutes. It collects metrics before each reconcile, so
// that tests notice if the collector keeps an outdated scheduled size.
func (o *office) runUntil(timeOfDay string) {
	for o.Clock.Now().Format("15:04") != timeOfDay {
		o.Clock.SetTime(o.Clock.Now().Add(5*time.Minute - 30*time.Second))
		o.Collect()
		o.Clock.SetTime(o.Clock.Now().Add(30 * time.Second))
		o.g.Expect(o.Reconcile()).To(Succeed())
	}
}

func (o *office) scrape() map[string]float64 {
	series, err := o.Sample().Series()
	o.g.Expect(err).NotTo(HaveOccurred())
	return series
}

// currentProblems returns the exported problems. Unlike scrape, it does not advance the clock, so runUntil's
// five-minute steps stay aligned.
func (o *office) currentProblems() []string {
	series, err := o.Collect().Series()
	o.g.Expect(err).NotTo(HaveOccurred())
	return problemsIn(series)
}

func (o *office) pause(objects ...client.Object) {
	for _, object := range objects {
		annotations.AddAnnotations(object, map[string]string{clusterv1.PausedAnnotation: ""})
		o.Apply(object)
	}
}

func (o *office) setSchedules(s v1alpha1.Schedule) {
	o.desk.Object.Spec.Schedule, o.workers.Schedule.Spec.Schedule = s, s
	o.Apply(o.desk.Object)
	o.Apply(o.workers.Schedule)
}

func (o *office) startByOverride() { o.override(v1alpha1.OverrideStarted) }

func (o *office) override(state v1alpha1.OverrideState) {
	for _, target := range []client.Object{o.desk.Object, o.workers.Schedule} {
		o.Apply(&v1alpha1.ScheduleOverride{
			ObjectMeta: fleetmodel.Named(inputs.OverrideKey(target).Name),
			Spec:       v1alpha1.ScheduleOverrideSpec{State: state, Until: metav1.NewTime(o.Clock.Now().Add(4 * time.Hour))},
		})
	}
}

// useSelector makes the ScheduledPool select the pools of all Clusters.
func (o *office) useSelector() {
	sp := o.workers.Schedule
	o.Delete(sp)
	sp.Spec.ClusterName, sp.Spec.MachineDeployment = "", ""
	sp.Spec.Selector = &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "always-on", Operator: metav1.LabelSelectorOpDoesNotExist}}}
	o.Apply(sp)
}

// selectSecondCluster makes the ScheduledPool also select a pool in the Cluster prod.
func (o *office) selectSecondCluster() *fleetmodel.Pool {
	other := o.AddPool(o.AddCluster("prod"), "other", 3)
	o.Delete(other.Schedule)
	o.useSelector()
	return other
}

// useVariable replaces the ScheduledPool with the ClusterClass variable.
func (o *office) useVariable() {
	o.Delete(o.workers.Schedule)
	o.workers.Deployment.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "workers"}
	variable := clusterv1.ClusterVariable{Name: variables.Schedule}
	variable.Value.Raw = []byte(`{"windows": [{"days": ["mon-fri"], "start": "08:00", "end": "18:00"}], "replicas": {"inside": 5, "outside": 0}}`)
	topology := &o.cluster.Spec.Topology
	topology.ClassRef.Name, topology.Variables = "class", []clusterv1.ClusterVariable{variable}
	topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "workers"}}
	o.Apply(o.cluster)
}

// sum returns the total of all series whose name or labels contain text.
func sum(series map[string]float64, text string) (total float64) {
	for name, value := range series {
		if strings.Contains(name, text) {
			total += value
		}
	}
	return total
}

var problemSeries = regexp.MustCompile(`^caap5spot_object_problem{(?:cluster_name="(\w+)",)?kind="(\w+)",name="([a-z]+).*problem="(\w+)"`)

// problemsIn formats each problem as "NodeMissing ScheduledMachine dev/desk", where dev is the Cluster.
func problemsIn(series map[string]float64) (all []string) {
	for name := range series {
		if m := problemSeries.FindStringSubmatch(name); m != nil {
			all = append(all, fmt.Sprintf("%s %s %s/%s", m[4], m[2], m[1], m[3]))
		}
	}
	return all
}
