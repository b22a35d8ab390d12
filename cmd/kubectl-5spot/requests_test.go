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
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/fleetfixture"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

var isDiscovery = regexp.MustCompile(`^GET /(api(/[^/]+)?|apis(/[^/]+){0,2})$`).MatchString

// largeFleet returns n hosts of the Cluster lab that follow the SharedSchedule nights, each with a Booking and a taint, and
// n Clusters with a ScheduledPool. Each of these Clusters has its own namespace, and follows nights too.
func largeFleet(n int) *fleetfixture.Fleet {
	f := &fleetfixture.Fleet{Now: time.Now()}
	nights := &v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "nights"}, Spec: fleetfixture.Weekdays("20:00", "06:00")}
	hours := v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Namespace: nights.Namespace, Name: nights.Name}}
	f.Objects = append(f.Objects, nights)
	f.Cluster("lab")

	for i := range n {
		host := f.Machine("lab", fmt.Sprint("pc-", i), hours, false)
		host.Labels = map[string]string{"fleet": "lent"}
		environment.Taints("lent:NoSchedule")(host)
		f.Book("lab", host.Name, 72*time.Hour, time.Hour).Spec.ScheduledMachine = host.Name

		first, name := len(f.Objects), fmt.Sprint("dev-", i)
		f.Schedule(f.Deployment(f.Cluster(name).Name, name, 0), name, hours, 2)
		for _, o := range f.Objects[first:] {
			o.SetNamespace(name)
		}
	}
	return f
}

func TestCommandsSendOneRequestForEachWrittenObjectAndFewOthers(t *testing.T) {
	// A real API server needs two requests for the discovery of a provider's kinds. The fake one needs more, so they are not counted.
	const n, maxOthers = 40, 25 - 2
	isWrite := func(request string) bool {
		return !strings.HasPrefix(request, "GET ") && !strings.HasSuffix(request, "/selfsubjectreviews")
	}

	server := plugintest.LogInToFleet(t, largeFleet(n))
	server.AddWorkload(t, server.Find("clusters", environment.Namespace, "lab")[0].(*clusterv1.Cluster))
	for _, row := range []struct {
		line   string
		writes int
	}{
		{"status -A", 0},
		{"nodes -A", 0},
		{"explain lab", 0},
		{"explain pc-0 pc-1 pc-2", 0},
		{"explain cluster -A", 0},
		{"explain sharedschedule/nights", 0},
		{"preview lab", 0},
		{"preview sm,sp -A", 0},
		{"stop -l fleet=lent", n},
		{"start cluster/lab --until 23:00", n},
		{"resume -l fleet=lent", n},
		{"stop sp --all -A --for 1h", n},
		{"resume sp --all -A", n},
		{"stop sharedschedule/nights --for 1h", 1},
		{"pause --all -A", 2 * n},
		{"unpause sharedschedule/nights", 2 * n},
		{"book --all -A --for 1h --name incident", n + 1},
		{"book --all -A --for 2h --name incident", n + 1},
	} {
		g := NewWithT(t)
		earlier := len(server.Requests())
		_, _, err := plugin.ExecuteLine(t, row.line)
		g.Expect(err).NotTo(HaveOccurred(), row.line)

		requests := server.Requests()[earlier:]
		discoveries := slices.DeleteFunc(slices.Clone(requests), func(r string) bool { return r != "GET /api" })
		if strings.HasPrefix(row.line, "preview") {
			g.Expect(discoveries).To(HaveLen(1), "%s looks for the providers once", row.line)
		} else {
			g.Expect(discoveries).To(BeEmpty(), row.line)
		}

		requests = slices.DeleteFunc(requests, isDiscovery)
		others := slices.DeleteFunc(slices.Clone(requests), isWrite)
		t.Logf("%s: %d other requests", row.line, len(others))
		g.Expect(len(requests)-len(others)).To(Equal(row.writes), row.line)
		g.Expect(len(others)).To(BeNumerically("<=", maxOthers), "%s: %q", row.line, others)
	}
}

func TestCommandsForOneHostReadOnlyWhatAffectsIt(t *testing.T) {
	common := []string{"scheduledmachines/pc-0", "clusters/lab", "sharedschedules", "scheduleoverrides", "bookings"}
	// The fleet has no Lease, so the check of the manager looks for its Deployment.
	manager := []string{"leases", "deployments/caap5spot-controller-manager"}
	// The host has a taint, so the commands read the kubeconfig to check the tolerations.
	host := []string{"machines/pc-0", "secrets/lab-kubeconfig"}
	prefix := regexp.MustCompile(`^GET /(api|apis/[^/]+)/[^/]+/(namespaces/[^/]+/)?`)

	for line, want := range map[string][]string{
		"status sm/pc-0": slices.Concat(common, manager),
		"explain pc-0":   slices.Concat(common, manager, host),
		"preview pc-0":   slices.Concat(common, host),
	} {
		g := NewWithT(t)
		server := plugintest.LogInToFleet(t, largeFleet(3))
		_, _, err := plugin.ExecuteLine(t, line)
		g.Expect(err).NotTo(HaveOccurred(), line)

		var read []string
		for _, request := range slices.DeleteFunc(server.Requests(), isDiscovery) {
			read = append(read, prefix.ReplaceAllString(request, ""))
		}
		g.Expect(read).To(ConsistOf(want), line)
	}
}

func TestStatusOfOneHostHasTheSameRowAsWithTheWholeFleet(t *testing.T) {
	g := NewWithT(t)
	f := largeFleet(3)
	server := plugintest.LogInToFleet(t, f)
	lab := server.Find("clusters", environment.Namespace, "lab")[0].(*clusterv1.Cluster)
	rowsOf := func(argument string) []any {
		out, _, err := plugin.ExecuteLine(t, "status -o json "+argument)
		g.Expect(err).NotTo(HaveOccurred())
		var report struct{ Items []any }
		g.Expect(json.Unmarshal([]byte(out), &report)).To(Succeed())
		return report.Items
	}

	g.Expect(rowsOf("sm/pc-0")).To(And(HaveLen(1), Equal(rowsOf("pc-0"))))

	lab = lab.DeepCopy()
	lab.Status.Initialization.ControlPlaneInitialized = new(true)
	lab.Status.Conditions = []metav1.Condition{{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionFalse}}
	server.Put(lab)
	g.Expect(rowsOf("sm/pc-0")).To(And(ConsistOf(ContainElement(v1alpha1.ClusterUnreachableReason)), Equal(rowsOf("pc-0"))))
}

func TestTaintsOfPoolsCostOneRequestForEachClusterAndAListOfMachines(t *testing.T) {
	const n = 40
	count := func(f *fleetfixture.Fleet, line string) int {
		server := plugintest.LogInToFleet(t, f)
		_, _, err := plugin.ExecuteLine(t, line)
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), line)
		return len(slices.DeleteFunc(server.Requests(), isDiscovery))
	}

	tainted := largeFleet(n)
	stored := pool.Taints{List: []v1alpha1.NodeTaint{{Key: "team", Effect: "NoSchedule"}}}
	for _, o := range tainted.Objects {
		if md, isPool := o.(*clusterv1.MachineDeployment); isPool {
			md.Annotations = map[string]string{pool.TaintsAnnotation: codec.Encode(stored)}
		}
	}

	for _, line := range []string{"explain sp --all -A", "preview sp --all -A"} {
		NewWithT(t).Expect(count(tainted, line)-count(largeFleet(n), line)).To(BeElementOf(n, n+1), line)
	}
}

func TestCommandsListTheKindsConcurrently(t *testing.T) {
	for line, concurrent := range map[string]int32{
		"status sm/desk": 5, "explain desk": 5, "preview desk": 4, "stop desk --for 1h": 11, "pause desk": 11, "book dev --for 1h": 11,
	} {
		f, _ := plugintest.SleepingCluster()
		var waiting atomic.Int32
		released := make(chan struct{})
		plugintest.LogInToFleet(t, f).BeforeRead = func(_ http.ResponseWriter, r *http.Request) bool {
			if waiting.Add(1) == concurrent {
				close(released)
			}
			select {
			case <-released:
			case <-r.Context().Done():
			}
			return true
		}

		_, _, err := plugin.ExecuteLine(t, line)
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), line)
	}
}

func TestCommandsGiveUpAfterABatchOfUnansweredWrites(t *testing.T) {
	for _, line := range []string{"stop -l fleet=lent --for 1h", "pause -l fleet=lent"} {
		plugintest.LogInToFleet(t, largeFleet(40)).BeforeWrite = func(http.ResponseWriter, *http.Request) bool { panic(http.ErrAbortHandler) }
		_, _, err := plugin.ExecuteLine(t, line)
		NewWithT(t).Expect(err).To(MatchError(MatchRegexp(`^(.*pc-\d+: .*\n){16}the remaining 24 of 40 objects were not attempted.*$`)), line)
	}
}
