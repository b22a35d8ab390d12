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

// Package feature holds the provider's feature gates.
package feature

import (
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/component-base/featuregate"
)

const (
	// RuntimeExtension serves the runtime hooks that add the variables nodeTaints and schedule to
	// ClusterClasses. It requires Cluster API's RuntimeSDK feature gate.
	RuntimeExtension featuregate.Feature = "RuntimeExtension"
	// TopologyTaints applies the taints of the ClusterClass variable nodeTaints to the Cluster's Nodes.
	TopologyTaints featuregate.Feature = "TopologyTaints"
	// ScheduledPools scales MachineDeployments according to the ClusterClass variable schedule.
	ScheduledPools featuregate.Feature = "ScheduledPools"
	// NodeGates runs the controller for NodeGates.
	NodeGates featuregate.Feature = "NodeGates"
)

// MutableGates holds the feature gates. The --feature-gates flag sets them.
var MutableGates featuregate.MutableFeatureGate = featuregate.NewFeatureGate()

// Gates is a read-only view of MutableGates.
var Gates featuregate.FeatureGate = MutableGates

func init() {
	utilruntime.Must(MutableGates.Add(map[featuregate.Feature]featuregate.FeatureSpec{
		RuntimeExtension: {Default: false, PreRelease: featuregate.Alpha},
		TopologyTaints:   {Default: true, PreRelease: featuregate.Beta},
		ScheduledPools:   {Default: false, PreRelease: featuregate.Alpha},
		NodeGates:        {Default: true, PreRelease: featuregate.Beta},
	}))
}
