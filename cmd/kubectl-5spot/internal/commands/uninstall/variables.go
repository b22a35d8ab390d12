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

package uninstall

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// A ClusterClass can use the names of this provider's variables for other purposes, so their values are checked too.

func isSchedule(v clusterv1.ClusterVariable) bool {
	var value struct{ Replicas struct{ Inside, Outside any } } // Invalid sizes must be reported.
	isDecoded := v.Name == variables.Schedule && json.Unmarshal(v.Value.Raw, &value) == nil
	hasSize := value.Replicas.Inside != nil || value.Replicas.Outside != nil
	return isDecoded && hasSize
}

func isNodeTaints(v clusterv1.ClusterVariable) bool {
	var value []v1alpha1.NodeTaint
	isDecoded := v.Name == variables.NodeTaints && json.Unmarshal(v.Value.Raw, &value) == nil
	return isDecoded && !slices.ContainsFunc(value, func(taint v1alpha1.NodeTaint) bool { return taint.Key == "" })
}

// nodeTaintsReference matches the use of the variable nodeTaints in a patch, as its path or within a template.
var nodeTaintsReference = regexp.MustCompile(`(^|\.)` + variables.NodeTaints + `\b`)

// appliesNodeTaints reports whether a class uses the variable nodeTaints without this provider, in an inline patch or
// through the runtime extension of another project. class may be nil.
func appliesNodeTaints(class *clusterv1.ClusterClass) bool {
	if class == nil {
		return false
	}

	for _, patch := range class.Spec.Patches {
		content, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&patch) // The patch was decoded from JSON.
		if slices.ContainsFunc(stringsIn(content["definitions"]), nodeTaintsReference.MatchString) {
			return true
		}
		isOtherExtension := patch.External != nil && !ownExtension.MatchString(patch.External.DiscoverVariablesExtension)
		if isOtherExtension && slices.Contains(definersOfNodeTaints(class), patch.Name) {
			return true
		}
	}
	return false
}

// definersOfNodeTaints returns the names of the patches that define the variable nodeTaints.
func definersOfNodeTaints(class *clusterv1.ClusterClass) (names []string) {
	for _, v := range class.Status.Variables {
		if v.Name != variables.NodeTaints {
			continue
		}
		for _, definition := range v.Definitions {
			names = append(names, definition.From)
		}
	}
	return names
}

// staysMarked reports whether a Cluster keeps a variable that a running manager may take for its own. The manager then
// reports on that Cluster's pools and Machines until it is deleted. cluster may be nil.
func staysMarked(cluster *clusterv1.Cluster) bool {
	return cluster != nil && hasVariable(cluster, func(v clusterv1.ClusterVariable) bool {
		isOtherSchedule := v.Name == variables.Schedule && !isSchedule(v)
		return isOtherSchedule || v.Name == variables.NodeTaints || isHold(v)
	})
}

func isHold(v clusterv1.ClusterVariable) bool {
	return v.Name == variables.HoldUntilTainted && string(v.Value.Raw) == "true"
}

// variableList is a list of variables in the topology of a Cluster.
type variableList struct {
	values []clusterv1.ClusterVariable
	// path is the JSON pointer of the list. field is what must be removed with its last entry, because neither may be empty.
	path, field string
}

func variableLists(cluster *clusterv1.Cluster) []variableList {
	const root = "/spec/topology"
	topology := cluster.Spec.Topology
	lists := []variableList{{topology.Variables, root + "/variables", root + "/variables"}}
	addOverrides := func(values []clusterv1.ClusterVariable, owner string) {
		lists = append(lists, variableList{values, owner + "/variables/overrides", owner + "/variables"})
	}

	addOverrides(topology.ControlPlane.Variables.Overrides, root+"/controlPlane")
	for i, md := range topology.Workers.MachineDeployments {
		addOverrides(md.Variables.Overrides, fmt.Sprintf("%s/workers/machineDeployments/%d", root, i))
	}

	for i, mp := range topology.Workers.MachinePools {
		addOverrides(mp.Variables.Overrides, fmt.Sprintf("%s/workers/machinePools/%d", root, i))
	}
	return lists
}

func hasVariable(cluster *clusterv1.Cluster, matches func(clusterv1.ClusterVariable) bool) bool {
	return slices.ContainsFunc(variableLists(cluster), func(list variableList) bool { return slices.ContainsFunc(list.values, matches) })
}

func hasScheduleVariable(cluster *clusterv1.Cluster) bool { return hasVariable(cluster, isSchedule) }

func (f *fleet) clustersWithScheduleVariable() []*clusterv1.Cluster {
	return slices.DeleteFunc(f.sortedClusters(), func(cluster *clusterv1.Cluster) bool { return !hasScheduleVariable(cluster) })
}

// scheduleRemoval returns a patch that removes the variable schedule from this version of a Cluster. A merge patch would
// replace the list of pools, and so drop the fields of a later Cluster API.
func scheduleRemoval(cluster *clusterv1.Cluster) client.Patch {
	operations := []map[string]string{{"op": "replace", "path": "/metadata/resourceVersion", "value": cluster.ResourceVersion}}
	for _, list := range variableLists(cluster) {
		i := slices.IndexFunc(list.values, isSchedule)
		switch {
		case i < 0:
		case len(list.values) == 1:
			operations = append(operations, map[string]string{"op": "remove", "path": list.field})
		default:
			operations = append(operations, map[string]string{"op": "remove", "path": fmt.Sprintf("%s/%d", list.path, i)})
		}
	}
	return client.RawPatch(types.JSONPatchType, []byte(codec.Encode(operations)))
}

// enforcesSchedule reports whether a class would reject or undo the removal of the variable schedule.
func enforcesSchedule(class *clusterv1.ClusterClass) bool {
	return slices.ContainsFunc(class.Spec.Variables, func(v clusterv1.ClusterClassVariable) bool {
		isRequired := v.Required != nil && *v.Required
		return v.Name == variables.Schedule && (isRequired || v.Schema.OpenAPIV3Schema.Default != nil)
	})
}
