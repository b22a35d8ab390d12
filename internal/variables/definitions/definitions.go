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

// Package definitions defines this provider's ClusterClass variables. Their schemas are copied from the same
// fields of the ScheduledMachine CRD, so Cluster API rejects invalid values when a Cluster is applied.
package definitions

import (
	"encoding/json"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// NodeTaints returns the definition of the variable nodeTaints.
func NodeTaints() clusterv1.ClusterClassVariable {
	taints := toVariableSchema(specOfScheduledMachine()["nodeTaints"])
	taints.Description = "nodeTaints lists the taints to maintain on the pool's Nodes once they are Ready. A taint is identified by its key and effect, and its value can be changed. " +
		"Taints set by other users or controllers are never modified."
	// Cluster API supports CEL rules on list items, but not on a variable that is itself a list. The rule
	// dropped here requires unique key and effect pairs, which the admission policy for Clusters also enforces.
	taints.XValidations = nil
	moveRulesToFields(taints.Items)
	return optional(variables.NodeTaints, taints)
}

// moveRulesToFields moves each CEL rule of an object to the field that it checks. Cluster API rejects any default
// for a list variable whose items have rules themselves.
func moveRulesToFields(object *clusterv1.JSONSchemaProps) {
	for _, rule := range object.XValidations {
		name := strings.TrimPrefix(rule.FieldPath, ".")
		toSelf := strings.NewReplacer("!has(self."+name+") || ", "", "self."+name, "self")
		rule.Rule = toSelf.Replace(rule.Rule)
		rule.MessageExpression = toSelf.Replace(rule.MessageExpression)
		rule.FieldPath = ""
		property := object.Properties[name]
		property.XValidations = append(property.XValidations, rule)
		object.Properties[name] = property
	}
	object.XValidations = nil
}

// Schedule returns the definition of the variable schedule.
func Schedule() clusterv1.ClusterClassVariable {
	schedule := toVariableSchema(specOfScheduledMachine()["schedule"])
	schedule.Description = "schedule specifies how many Machines a MachineDeployment has at which times. Times are wall-clock times in one time zone."
	schedule.Properties["replicas"] = replicasSchema()
	schedule.Required = append(schedule.Required, "replicas")
	schedule.XValidations = append(schedule.XValidations, clusterv1.ValidationRule{
		Rule: "!has(self.ref) && !has(self.exceptionsFrom)", Message: variables.SharedScheduleUnsupported,
	})
	return optional(variables.Schedule, schedule)
}

func optional(name string, schema clusterv1.JSONSchemaProps) clusterv1.ClusterClassVariable {
	return clusterv1.ClusterClassVariable{Name: name, Required: ptr.To(false), Schema: clusterv1.VariableSchema{OpenAPIV3Schema: schema}}
}

func specOfScheduledMachine() map[string]apiextensionsv1.JSONSchemaProps {
	for _, crd := range config.CRDs() {
		if crd.Spec.Names.Kind == "ScheduledMachine" {
			return crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties
		}
	}
	return nil
}

// toVariableSchema converts a CRD field's schema to a ClusterClass variable's schema. Both use the same JSON
// keys, except that Cluster API has no nullable and no list types. The CRD is embedded in the binary, so an
// error is a bug and causes a panic.
func toVariableSchema(field apiextensionsv1.JSONSchemaProps) (variable clusterv1.JSONSchemaProps) {
	text, err := json.Marshal(field)
	utilruntime.Must(err)
	utilruntime.Must(json.Unmarshal(text, &variable))
	return variable
}

func replicasSchema() clusterv1.JSONSchemaProps {
	countSchema := func(when string) clusterv1.JSONSchemaProps {
		return clusterv1.JSONSchemaProps{Type: "integer", Minimum: ptr.To[int64](0), Description: when + " is the number of Machines " + when + " the schedule's windows."}
	}
	return clusterv1.JSONSchemaProps{
		Type:        "object",
		Description: "replicas specifies the number of Machines inside and outside the schedule's windows.",
		Required:    []string{"inside", "outside"},
		Properties:  map[string]clusterv1.JSONSchemaProps{"inside": countSchema("inside"), "outside": countSchema("outside")},
	}
}
