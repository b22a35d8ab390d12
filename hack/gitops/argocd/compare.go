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
	"github.com/argoproj/argo-cd/gitops-engine/pkg/cache"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/diff"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/utils/kube"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/utils/tracing"
	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
)

// isSynced reports whether the objects match the cluster.
func isSynced(cfg *rest.Config, live cache.ClusterCache, objects []*unstructured.Unstructured, app options) (bool, error) {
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
		diff.WithStructuredMergeDiff(app.serverSideApply),
		diff.WithServerSideDiff(app.serverSideDiff),
		diff.WithIgnoreMutationWebhook(!app.includeMutationWebhook),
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
