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

// Package runtimeextension_test tests the runtime extension with Cluster API on real API servers. It checks that
// ClusterClasses discover the variables and that invalid values are rejected.
package runtimeextension_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/5spot/cluster-api-addon-provider-5spot/exp/extension"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/feature"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

var (
	env *environment.Environment
	// class is a ClusterClass that uses the extension.
	class   *clusterv1.ClusterClass
	restart func(meanwhile ...func())
	ctx     context.Context
)

func TestExtension(t *testing.T) { expectations.Run(t, "Runtime extension") }

var _ = BeforeSuite(func() {
	setFeatureGate("true")
	// Enable the controller that acts on the schedule variable.
	Expect(feature.MutableGates.Set(string(feature.ScheduledPools) + "=true")).To(Succeed())
	// Do not share the cluster. It has only one ExtensionConfig, and managers without the feature gate delete it.
	ctx, env = expectations.Start(environment.Options{
		ControllerManager: true, // For garbage collection.
		CoreFeatureGates:  map[string]bool{"ClusterTopology": true, "RuntimeSDK": true}, CoreProxy: startServiceProxy(),
	})
	restart = expectations.StartRestartableManager(env, environment.ManagerOptions{})
	discovered(0)
	class = addClass("extended", environment.WithRuntimeExtension)
})

// setFeatureGate sets the feature gate for managers that start later.
func setFeatureGate(on string) {
	GinkgoHelper()
	Expect(feature.MutableGates.Set(string(feature.RuntimeExtension) + "=" + on)).To(Succeed())
}

// registered returns an empty ExtensionConfig with the extension's name.
func registered() *runtimev1.ExtensionConfig {
	return &runtimev1.ExtensionConfig{ObjectMeta: metav1.ObjectMeta{Name: extension.Name}}
}

// discovered waits until Cluster API has discovered the extension at a generation later than after. Until then, the status can
// describe the previous manager.
func discovered(after int64) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		extensionConfig := expectations.Get(ctx, env.Client, registered())(g)
		g.Expect(extensionConfig.Generation).To(BeNumerically(">", after))
		g.Expect(conditions.Get(extensionConfig, runtimev1.ExtensionConfigDiscoveredCondition)).To(HaveValue(And(
			HaveField("Status", metav1.ConditionTrue), HaveField("ObservedGeneration", extensionConfig.Generation))))
	}).Should(Succeed())
}

// addClass creates a ClusterClass, and waits for its variables. Until then, Cluster API accepts any value.
func addClass(name string, changes ...func(*clusterv1.ClusterClass)) *clusterv1.ClusterClass {
	GinkgoHelper()
	class, err := env.AddClass(ctx, name, changes...)
	Expect(err).NotTo(HaveOccurred())
	Eventually(variablesDiscovered(class)).Should(Succeed())
	return class
}

// variablesDiscovered succeeds once Cluster API knows the variables of a ClusterClass. After an outage of the extension, Cluster API
// may not use the class until it has discovered them again.
func variablesDiscovered(class *clusterv1.ClusterClass) func(Gomega) {
	return func(g Gomega) {
		expectations.Get(ctx, env.Client, class)(g)
		g.Expect(conditions.IsTrue(class, clusterv1.ClusterClassVariablesReadyCondition)).To(BeTrue(),
			conditions.GetMessage(class, clusterv1.ClusterClassVariablesReadyCondition))
		g.Expect(class.Status.Variables).To(ConsistOf(HaveField("Name", "nodeTaints"), HaveField("Name", "schedule")))
	}
}

// reconcileClass makes Cluster API discover the variables of a ClusterClass again, and waits for the result.
// Cluster API also does this after each start of a manager, without reporting that it is in progress. That
// work has finished once it has reconciled the ClusterClass twice.
func reconcileClass(class *clusterv1.ClusterClass) {
	GinkgoHelper()
	for range 2 {
		expectations.Edit(ctx, env.Client, class, func(class *clusterv1.ClusterClass) {
			class.Spec.ControlPlane.Metadata.Annotations = map[string]string{"example.com/looked": metav1.Now().Format(time.RFC3339Nano)}
		})
		Eventually(func(g Gomega) {
			variablesDiscovered(class)(g)
			g.Expect(class.Status.ObservedGeneration).To(Equal(class.Generation))
		}).Should(Succeed())
	}
}

// cluster returns a Cluster of a class, without an API server.
func cluster(name string, class *clusterv1.ClusterClass, changes ...func(*clusterv1.Topology)) *clusterv1.Cluster {
	c := &clusterv1.Cluster{
		ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: name},
		Spec: clusterv1.ClusterSpec{Topology: clusterv1.Topology{
			ClassRef: clusterv1.ClusterClassRef{Name: class.Name}, Version: "v1.36.3",
		}},
	}
	for _, change := range changes {
		change(&c.Spec.Topology)
	}
	return c
}
