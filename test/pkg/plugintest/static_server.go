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

package plugintest

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// ServeBatchWorker serves ScheduledMachine batch-worker and its Machine, whose Node is ip-10-0-42-17. It returns the
// server's URL. The server never answers a request whose path ends with one of the suffixes in silent.
func ServeBatchWorker(t *testing.T, silent ...string) string {
	t.Helper()
	content, err := os.ReadFile(BatchWorkerFile(t))
	gomega.NewWithT(t).Expect(err).NotTo(gomega.HaveOccurred())
	sm := &v1alpha1.ScheduledMachine{}
	gomega.NewWithT(t).Expect(yaml.UnmarshalStrict(content, sm)).To(gomega.Succeed())
	sm.Labels = map[string]string{"team": "a"}
	sm.UID = "its"
	m := clusterv1.Machine{
		TypeMeta:   metav1.TypeMeta{APIVersion: clusterv1.GroupVersion.String(), Kind: "Machine"},
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: sm.Name, OwnerReferences: []metav1.OwnerReference{{UID: "its", Controller: new(true)}}},
		Status:     clusterv1.MachineStatus{NodeRef: clusterv1.MachineNodeReference{Name: "ip-10-0-42-17"}},
	}
	m.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: sm.Name}
	const ours, capi = "/apis/5spot.finos.org/v1alpha1", "/apis/cluster.x-k8s.io/v1beta2"
	group := func(name, version string) metav1.APIGroup {
		only := metav1.GroupVersionForDiscovery{GroupVersion: name + "/" + version, Version: version}
		return metav1.APIGroup{Name: name, Versions: []metav1.GroupVersionForDiscovery{only}, PreferredVersion: only}
	}
	resource := func(name, kind string) metav1.APIResource {
		return metav1.APIResource{Name: name, Kind: kind, Namespaced: true}
	}
	nights := v1alpha1.SharedSchedule{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nights"},
		Spec:       v1alpha1.Schedule{Windows: []v1alpha1.Window{{Days: []string{"mon-sun"}, Start: "22:00", End: "06:00"}}},
	}
	answers := map[string]any{
		"/api": metav1.APIVersions{Versions: []string{"v1"}},
		"/apis": metav1.APIGroupList{Groups: []metav1.APIGroup{
			group("5spot.finos.org", "v1alpha1"), group("cluster.x-k8s.io", "v1beta2"), group("infrastructure.cluster.x-k8s.io", "v1beta2"),
		}},
		ours: metav1.APIResourceList{APIResources: []metav1.APIResource{resource("scheduledmachines", "ScheduledMachine"), resource("sharedschedules", "SharedSchedule")}},
		capi: metav1.APIResourceList{APIResources: []metav1.APIResource{resource("machines", "Machine"), resource("clusters", "Cluster")}},
		"/apis/infrastructure.cluster.x-k8s.io/v1beta2": metav1.APIResourceList{APIResources: []metav1.APIResource{resource("devmachines", "DevMachine")}},

		ours + "/namespaces/default/scheduledmachines":              v1alpha1.ScheduledMachineList{Items: []v1alpha1.ScheduledMachine{*sm}},
		ours + "/namespaces/default/scheduledmachines/batch-worker": sm,
		ours + "/namespaces/default/sharedschedules/nights":         nights,
		ours + "/namespaces/default/sharedschedules":                v1alpha1.SharedScheduleList{Items: []v1alpha1.SharedSchedule{nights}},

		capi + "/namespaces/default/machines":              clusterv1.MachineList{Items: []clusterv1.Machine{m}},
		capi + "/namespaces/default/machines/batch-worker": m,
		capi + "/namespaces/default/clusters":              clusterv1.ClusterList{},

		capi + "/machines":          clusterv1.MachineList{Items: []clusterv1.Machine{m}},
		ours + "/scheduledmachines": v1alpha1.ScheduledMachineList{Items: []v1alpha1.ScheduledMachine{*sm}},

		ours + "/namespaces/empty/scheduledmachines": v1alpha1.ScheduledMachineList{},
		capi + "/namespaces/empty/machines":          clusterv1.MachineList{},
		capi + "/namespaces/empty/clusters":          clusterv1.ClusterList{},
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if slices.ContainsFunc(silent, func(o string) bool { return strings.HasSuffix(r.URL.Path, o) }) {
			<-r.Context().Done()
			return
		}
		answer, found := answers[r.URL.Path]
		if !found {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(answer)
	}))
	t.Cleanup(server.Close)
	return server.URL
}
