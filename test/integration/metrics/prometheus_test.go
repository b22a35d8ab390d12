//go:build periodic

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

package metrics_test

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/prometheus/common/model"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/prometheus"
)

// target is a scrape target with its discovery labels.
type target map[string]string

// startPrometheus starts Prometheus with templates/metrics/prometheus.yaml. Debian's build has no Kubernetes discovery and no Pods
// run here, so static targets simulate the discovery.
func startPrometheus() {
	GinkgoHelper()
	data, err := os.ReadFile(template("metrics", "prometheus.yaml"))
	Expect(err).NotTo(HaveOccurred())
	// The agent normally uses a fixed host port, but here it listens on a reserved one.
	text := strings.ReplaceAll(string(data), ":9442", fmt.Sprintf(":%d", metrics.agent.Number()))
	var given struct {
		Jobs []map[string]any `json:"scrape_configs"`
	}
	Expect(yaml.UnmarshalStrict([]byte(text), &given)).To(Succeed())

	workloads := func() []target {
		all := append(targets(templateOf[appsv1.Deployment](agent.GuardName), metrics.guard.Number()),
			targets(templateOf[appsv1.DaemonSet](agent.Name), metrics.agent.Number())...)
		for _, t := range all {
			t["cluster"] = "one" // Simulate a Prometheus that scrapes several clusters.
		}
		return all
	}
	for _, job := range given.Jobs {
		Expect(job).To(HaveKey("kubernetes_sd_configs"))
		delete(job, "kubernetes_sd_configs")
		if authorization, secured := job["authorization"].(map[string]any); secured {
			authorization["credentials_file"], err = folder("token").WriteFile("token", []byte(newToken("prometheus", true)))
			Expect(err).NotTo(HaveOccurred())
			job["static_configs"] = static(targets(managerTemplate(), metrics.manager.Number()))
			continue
		}
		job["static_configs"] = static(workloads())
		// The guard and the agent share a process here, so each job must drop the other's metrics.
		job["metric_relabel_configs"] = []any{map[string]any{
			"source_labels": []string{"__name__"}, "action": "keep", "regex": strings.ReplaceAll(job["job_name"].(string), "-", "_") + "_.*",
		}}
	}
	objects := map[string]any{"job_name": "kube-state-metrics", "static_configs": static([]target{{model.AddressLabel: metrics.objects.Address()}})}
	configuration, err := yaml.Marshal(map[string]any{
		"global":         map[string]string{"scrape_interval": "1s", "evaluation_interval": "1s"},
		"rule_files":     rules(),
		"scrape_configs": append(given.Jobs, objects),
	})
	Expect(err).NotTo(HaveOccurred())
	server, err = prometheus.Start(ctx, GinkgoWriter, configuration)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(server.Stop)
}

// targets simulates the discovery of a Pod, with one target for each container port, and for each container without ports. Only the
// port named metrics has an address that answers.
func targets(pod corev1.PodTemplateSpec, port int) []target {
	var all []target
	for _, container := range append(pod.Spec.InitContainers, pod.Spec.Containers...) {
		ports := container.Ports
		if len(ports) == 0 {
			ports = []corev1.ContainerPort{{}}
		}
		for _, p := range ports {
			t := target{
				model.AddressLabel:                          "127.0.0.1",
				"__meta_kubernetes_pod_name":                "pod",
				"__meta_kubernetes_pod_node_name":           served,
				"__meta_kubernetes_pod_container_name":      container.Name,
				"__meta_kubernetes_pod_container_port_name": p.Name,
			}
			switch p.Name {
			case "":
			case "metrics":
				t[model.AddressLabel] = fmt.Sprintf("127.0.0.1:%d", port)
			default:
				t[model.AddressLabel] = "127.0.0.1:1"
			}
			for label, value := range pod.Labels {
				t["__meta_kubernetes_pod_label_"+strings.NewReplacer(".", "_", "/", "_", "-", "_").Replace(label)] = value
			}
			all = append(all, t)
		}
	}
	return all
}

func static(targets []target) []any {
	groups := make([]any, 0, len(targets))
	for _, t := range targets {
		address := t[model.AddressLabel]
		delete(t, model.AddressLabel)
		groups = append(groups, map[string]any{"targets": []string{address}, "labels": t})
	}
	return groups
}

// templateOf returns the Pod template of a Deployment or DaemonSet in the workload cluster.
func templateOf[T appsv1.Deployment | appsv1.DaemonSet](name string) corev1.PodTemplateSpec {
	GinkgoHelper()
	object := any(new(T)).(client.Object)
	Expect(workload.Client.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: name}, object)).To(Succeed())
	if ds, ok := object.(*appsv1.DaemonSet); ok {
		return ds.Spec.Template
	}
	return object.(*appsv1.Deployment).Spec.Template
}

// managerTemplate returns the manager's Pod template from the components manifest.
func managerTemplate() corev1.PodTemplateSpec {
	GinkgoHelper()
	components, err := release.Components(release.Options{Root: filepath.Dir(template()), Registry: "registry", Tag: "tag"})
	Expect(err).NotTo(HaveOccurred())
	for document := range strings.SplitSeq(string(components), "\n---\n") {
		deployment := &appsv1.Deployment{}
		if yaml.Unmarshal([]byte(document), deployment) == nil && deployment.Kind == "Deployment" {
			return deployment.Spec.Template
		}
	}
	Fail("there is no Deployment among the components")
	return corev1.PodTemplateSpec{}
}

// queryPrometheus returns the current result of a query, without NaN samples.
func queryPrometheus(g Gomega, query string) model.Vector {
	value, _, err := server.Query(ctx, query, time.Now())
	g.Expect(err).NotTo(HaveOccurred(), query)
	var known model.Vector
	for _, sample := range value.(model.Vector) {
		if !math.IsNaN(float64(sample.Value)) {
			known = append(known, sample)
		}
	}
	return known
}

// scraped checks that Prometheus scrapes the expected targets.
func scraped() {
	Eventually(func(g Gomega) {
		up := map[string]float64{}
		for _, sample := range queryPrometheus(g, "up") {
			up[fmt.Sprintf("%s of %s", sample.Metric["job"], sample.Metric["instance"])] = float64(sample.Value)
		}
		g.Expect(up).To(Equal(map[string]float64{
			"caap5spot-manager of pod": 1, "aether-guard of pod": 1, "aether-agent of " + served: 1,
			"kube-state-metrics of " + metrics.objects.Address(): 1,
		}))
	}).Should(Succeed())
}
