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

package variables_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

func variable(name, value string) clusterv1.ClusterVariable {
	return clusterv1.ClusterVariable{Name: name, Value: apiextensionsv1.JSON{Raw: []byte(value)}}
}

func TestNodeTaintsOfPrefersThePoolsOverride(t *testing.T) {
	cluster := &clusterv1.Cluster{}
	topology := &cluster.Spec.Topology
	topology.Variables = []clusterv1.ClusterVariable{variable("nodeTaints", `[{"key":"a","effect":"NoSchedule"}]`)}
	topology.ControlPlane.Variables.Overrides = []clusterv1.ClusterVariable{variable("nodeTaints", `[]`)}
	topology.Workers.MachineDeployments = []clusterv1.MachineDeploymentTopology{{Name: "plain"}, {
		Name:      "gpu",
		Variables: clusterv1.MachineDeploymentVariables{Overrides: []clusterv1.ClusterVariable{variable("nodeTaints", `[{"key":"b","value":"1","effect":"NoExecute"}]`)}},
	}}
	topology.Workers.MachinePools = []clusterv1.MachinePoolTopology{{
		Name:      "gpu",
		Variables: clusterv1.MachinePoolVariables{Overrides: []clusterv1.ClusterVariable{variable("nodeTaints", `"a"`)}},
	}}
	a := []v1alpha1.NodeTaint{{Key: "a", Effect: "NoSchedule"}}

	for _, test := range []struct {
		labels map[string]string
		want   []v1alpha1.NodeTaint
		err    string
	}{
		{labels: nil, want: a},
		{labels: map[string]string{clusterv1.ClusterTopologyMachineDeploymentNameLabel: "plain"}, want: a},
		{labels: map[string]string{clusterv1.ClusterTopologyMachineDeploymentNameLabel: "gpu"}, want: []v1alpha1.NodeTaint{{Key: "b", Value: "1", Effect: "NoExecute"}}},
		{labels: map[string]string{clusterv1.ClusterTopologyMachinePoolNameLabel: "other"}, want: a},
		{labels: map[string]string{clusterv1.ClusterTopologyMachinePoolNameLabel: "gpu"}, err: "variable nodeTaints of MachinePool gpu"},
		{labels: map[string]string{clusterv1.MachineControlPlaneLabel: ""}, want: []v1alpha1.NodeTaint{}},
	} {
		machine := &clusterv1.Machine{}
		machine.Labels = test.labels
		if test.labels != nil {
			machine.Labels[clusterv1.ClusterTopologyOwnedLabel] = ""
		}
		pool, found := variables.PoolOf(machine)
		if found != (test.labels != nil) {
			t.Errorf("%v: belongs to a pool: %t", test.labels, found)
		}
		list, declared, err := variables.NodeTaintsOf(cluster, pool)
		switch {
		case test.err != "":
			if err == nil || !strings.Contains(err.Error(), test.err) {
				t.Errorf("%s: got the error %v, want one with %q", pool, err, test.err)
			}
		case err != nil || !declared:
			t.Errorf("%s: declared %t, error %v", pool, declared, err)
		case cmp.Diff(test.want, list) != "":
			t.Errorf("%s: %s", pool, cmp.Diff(test.want, list))
		}
	}
}

func TestNodeTaintsOfTreatsAHoldAsAnEmptyList(t *testing.T) {
	for value, want := range map[string]bool{`true`: true, `false`: false, `"unrelated"`: false} {
		cluster := &clusterv1.Cluster{}
		cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{variable("holdUntilTainted", value)}
		list, declared, err := variables.NodeTaintsOf(cluster, variables.Pool{})
		if len(list) > 0 || declared != want || err != nil {
			t.Errorf("holdUntilTainted: %s: got %v, %t, %v; want no taints, %t, no error", value, list, declared, err, want)
		}
	}
}

func TestScheduleOfDecodesScheduleAndReplicas(t *testing.T) {
	cluster := &clusterv1.Cluster{}
	if got, err := variables.ScheduleOf(cluster, variables.Pool{}); got != nil || err != nil {
		t.Errorf("without the variable: %v, %v", got, err)
	}
	cluster.Spec.Topology.Variables = []clusterv1.ClusterVariable{
		variable("schedule", `{"daysOfWeek":["mon-fri"],"hoursOfDay":["9-17"],"timezone":"Europe/Zurich","replicas":{"inside":5,"outside":1}}`),
	}
	got, err := variables.ScheduleOf(cluster, variables.Pool{})
	if err != nil {
		t.Fatal(err)
	}
	want := &variables.PoolSchedule{
		Schedule: v1alpha1.Schedule{DaysOfWeek: []string{"mon-fri"}, HoursOfDay: []string{"9-17"}, Timezone: "Europe/Zurich"},
		Replicas: variables.Replicas{Inside: new(int32(5)), Outside: new(int32(1))},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
