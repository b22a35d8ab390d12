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
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/argoproj/argo-cd/gitops-engine/pkg/cache"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/diff"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/utils/kube"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/utils/tracing"
	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"
)

// isSynced reports whether the objects match the cluster. It uses the compare options from the Application's manifest.
func isSynced(cfg *rest.Config, live cache.ClusterCache, objects []*unstructured.Unstructured, applicationFile string) (bool, error) {
	data, err := os.ReadFile(applicationFile)
	if err != nil {
		return false, err
	}
	var app metav1.PartialObjectMetadata
	if err := yaml.Unmarshal(data, &app); err != nil {
		return false, fmt.Errorf("reading the Application: %w", err)
	}
	options := strings.Split(app.Annotations["argocd.argoproj.io/compare-options"], ",")

	found, err := live.GetManagedLiveObjs(objects, isTracked)
	if err != nil {
		return false, err
	}
	kubectl := &kube.KubectlCmd{Log: logr.Discard(), Tracer: tracing.NopTracer{}}
	applier, cleanup, err := kubectl.ManageServerSideDiffDryRuns(cfg)
	if err != nil {
		return false, err
	}
	defer cleanup()
	pairs := sync.Reconcile(objects, found, "", live)
	result, err := diff.DiffArray(pairs.Target, pairs.Live,
		diff.WithLogr(logr.Discard()),
		diff.WithNormalizer(withoutStatus{}),
		diff.WithManager(fieldManager),
		diff.WithGVKParser(live.GetGVKParser()),
		diff.WithServerSideDryRunner(diff.NewK8sServerSideDryRunner(applier)),
		diff.WithServerSideDiff(slices.Contains(options, "ServerSideDiff=true")),
		diff.WithIgnoreMutationWebhook(!slices.Contains(options, "IncludeMutationWebhook=true")),
	)
	if err != nil {
		return false, err
	}
	return !result.Modified, nil
}

// withoutStatus ignores the status of all objects, as Argo CD does by default.
type withoutStatus struct{}

// Normalize implements [diff.Normalizer].
func (withoutStatus) Normalize(o *unstructured.Unstructured) error {
	unstructured.RemoveNestedField(o.Object, "status")
	return nil
}

func isTracked(r *cache.Resource) bool { return r.Info == true }
