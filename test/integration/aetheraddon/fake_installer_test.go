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

package aetheraddon_test

import (
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
)

// outcome is the status that the fake installer reports for a Cluster.
type outcome struct {
	reason, message string
	// stays is true if an uninstall never finishes.
	stays bool
	// empty is true if the Cluster has no Nodes.
	empty bool
}

var (
	runs        = outcome{reason: "Running"}
	unreachable = outcome{reason: v1alpha1.ClusterUnreachableReason, message: "no answer"}
	// broken never becomes Ready.
	broken = outcome{reason: "AgentsNotReady", message: "0 of 3 agents are Ready: ImagePullBackOff"}
	// stuck is like unreachable, and does not finish an uninstall either.
	stuck   = outcome{reason: v1alpha1.ClusterUnreachableReason, message: "no answer: delete the Cluster, or set deletionPolicy: Orphan", stays: true}
	noNodes = outcome{reason: v1alpha1.StartingReason, message: "0 of 2 guards are Ready", empty: true}
	// slowUninstall is Ready, but does not finish an uninstall.
	slowUninstall = outcome{reason: "Running", stays: true}
)

// installer is a fake AetherInstallation controller.
type installer struct {
	decide func(*v1alpha1.AetherInstallation) outcome

	mu sync.Mutex
	// latest holds the last seen version of each AetherInstallation.
	latest map[string]*v1alpha1.AetherInstallation
	// order lists the Clusters in the order of their updates. most is the highest number of concurrent updates.
	order []string
	most  int
}

// startFakeInstaller simulates the AetherInstallation controller in a namespace.
func startFakeInstaller(namespace string, decide func(*v1alpha1.AetherInstallation) outcome) *installer {
	GinkgoHelper()
	p := &installer{decide: decide, latest: map[string]*v1alpha1.AetherInstallation{}}
	stop, err := versions.Watch(ctx, admin, &v1alpha1.AetherInstallationList{}, "", p.onEvent, client.InNamespace(namespace))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	return p
}

// everywhere gives all Clusters the same outcome.
func everywhere(o outcome) func(*v1alpha1.AetherInstallation) outcome {
	return func(*v1alpha1.AetherInstallation) outcome { return o }
}

// onlyIn gives the named Clusters an outcome, and makes all others Ready.
func onlyIn(o outcome, clusters ...string) func(*v1alpha1.AetherInstallation) outcome {
	return func(i *v1alpha1.AetherInstallation) outcome {
		for _, name := range clusters {
			if i.Name == name {
				return o
			}
		}
		return runs
	}
}

func (p *installer) onEvent(e watch.Event) {
	defer GinkgoRecover()
	i, ok := e.Object.(*v1alpha1.AetherInstallation)
	Expect(ok).To(BeTrue(), "%v", e.Object)
	p.mu.Lock()
	defer p.mu.Unlock()
	before := p.latest[i.Name]
	if e.Type == watch.Deleted {
		delete(p.latest, i.Name)
		return
	}
	p.latest[i.Name] = i
	if before == nil || before.Generation != i.Generation {
		p.order = append(p.order, i.Name)
	}
	middle := 0
	for _, one := range p.latest {
		applied := conditions.Get(one, v1alpha1.AppliedCondition)
		if (!one.DeletionTimestamp.IsZero() || one.Status.ReadyGeneration != one.Generation) &&
			(applied == nil || applied.Reason != unreachable.reason && applied.Reason != noNodes.reason) {
			middle++
		}
	}
	p.most = max(p.most, middle)
	p.writeStatus(i.DeepCopy())
}

// setOutcome changes the outcome of existing and future AetherInstallations.
func (p *installer) setOutcome(decide func(*v1alpha1.AetherInstallation) outcome) {
	GinkgoHelper()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.decide = decide
	for _, i := range p.latest {
		p.writeStatus(i.DeepCopy())
	}
}

// takeUpdateOrder returns the Clusters that were updated since the last call, in order.
func (p *installer) takeUpdateOrder() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	defer func() { p.order = nil }()
	return p.order
}

func (p *installer) mostAtOnce() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.most
}

// writeStatus reports the outcome. After a conflict, the next watch event retries the write.
func (p *installer) writeStatus(i *v1alpha1.AetherInstallation) {
	original := i.DeepCopy()
	o := p.decide(i)
	lock := client.MergeFromWithOptions(original, client.MergeFromWithOptimisticLock{})
	write := func(err error) {
		if !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) {
			Expect(err).NotTo(HaveOccurred())
		}
	}
	holds := o.stays && i.Spec.DeletionPolicy != v1alpha1.DeletionPolicyOrphan
	if holds && controllerutil.AddFinalizer(i, v1alpha1.AetherInstallationFinalizer) ||
		!holds && controllerutil.RemoveFinalizer(i, v1alpha1.AetherInstallationFinalizer) {
		write(admin.Patch(ctx, i, lock)) // The resulting watch event triggers the status write.
		return
	}
	is := metav1.ConditionFalse
	if o.reason == runs.reason {
		is = metav1.ConditionTrue
		if i.DeletionTimestamp.IsZero() {
			i.Status.ReadyGeneration = i.Generation
		}
	}
	for _, t := range []string{v1alpha1.ReadyCondition, v1alpha1.AppliedCondition} {
		conditions.Set(i, metav1.Condition{Type: t, Status: is, Reason: o.reason, Message: o.message, ObservedGeneration: i.Generation})
	}
	i.Status.ObservedGeneration = i.Generation
	i.Status.Agents = v1alpha1.AgentCount{}
	if o.empty {
		i.Status.Agents.Desired = ptr.To[int32](0)
	}
	if !equality.Semantic.DeepEqual(i.Status, original.Status) {
		write(admin.Status().Patch(ctx, i, lock))
	}
}
