//go:build extended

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

package crash_test

import (
	"slices"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/versions"
	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// history records all changes, so that tests notice a brief Error phase or a Machine that was created twice.
type history struct {
	mu sync.Mutex
	// uids holds the UIDs of all objects by kind and name, in order of creation.
	uids map[string][]types.UID
	// phases holds the sequence of phases of each ScheduledMachine, by UID.
	phases map[types.UID][]v1alpha1.Phase
	// versions holds the last seen resourceVersions, by UID.
	versions map[types.UID]string
}

const (
	machines         = "Machine"
	hostMachines     = "HostMachine"
	hostConfigs      = "HostConfig"
	scheduledMachine = "ScheduledMachine"
)

// recordHistory records changes until the suite ends.
func recordHistory() *history {
	GinkgoHelper()
	h := &history{uids: map[string][]types.UID{}, phases: map[types.UID][]v1alpha1.Phase{}, versions: map[types.UID]string{}}
	for kind, list := range map[string]client.ObjectList{
		machines:         &clusterv1.MachineList{},
		hostMachines:     &infrav1.HostMachineList{},
		hostConfigs:      &hostbootstrapv1.HostConfigList{},
		scheduledMachine: &v1alpha1.ScheduledMachineList{},
	} {
		stop, err := versions.Watch(ctx, env.Client, list, "", func(event watch.Event) { h.record(kind, event) },
			client.InNamespace(environment.Namespace))
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(stop)
	}
	return h
}

func (h *history) record(kind string, event watch.Event) {
	o, ok := event.Object.(client.Object)
	if !ok {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	key := kind + "/" + o.GetName()
	if !slices.Contains(h.uids[key], o.GetUID()) {
		h.uids[key] = append(h.uids[key], o.GetUID())
	}
	if sm, ok := o.(*v1alpha1.ScheduledMachine); ok {
		if seen := h.phases[sm.UID]; len(seen) == 0 || seen[len(seen)-1] != sm.Status.Phase {
			h.phases[sm.UID] = append(seen, sm.Status.Phase)
		}
	}
	h.versions[o.GetUID()] = o.GetResourceVersion()
}

// upTo waits until the history includes the given version of an object, or a later one.
func (h *history) upTo(o client.Object) {
	GinkgoHelper()
	Eventually(func() (int, error) {
		h.mu.Lock()
		defer h.mu.Unlock()
		return resourceversion.CompareResourceVersion(h.versions[o.GetUID()], o.GetResourceVersion())
	}).Should(BeNumerically(">=", 0), "the history has not caught up with %s", o.GetName())
}

// uidsOf returns the UIDs of all objects of a kind that ever had the name.
func (h *history) uidsOf(kind string, sm *v1alpha1.ScheduledMachine) []types.UID {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.uids[kind+"/"+sm.Name])
}

// phasesOf returns all phases that a ScheduledMachine has had, in order.
func (h *history) phasesOf(sm *v1alpha1.ScheduledMachine) []v1alpha1.Phase {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.phases[sm.UID])
}
