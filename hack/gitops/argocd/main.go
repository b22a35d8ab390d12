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

// Command argocd syncs the objects of a Git repository to the cluster in KUBECONFIG, using Argo CD's sync engine.
// It behaves like the application controller for an Application that enables pruning
// (https://github.com/argoproj/argo-cd/blob/c9c369efcc5b/controller/sync.go). It then waits until all objects are
// healthy, like `argocd app wait`.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"time"

	"github.com/argoproj/argo-cd/gitops-engine/pkg/cache"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/health"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync/common"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/utils/kube"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/utils/tracing"
	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

const (
	// application is the name of the Application that owns the objects.
	application = "fleet"
	// tracking is the annotation that marks an object as owned by the Application.
	tracking = "argocd.argoproj.io/tracking-id"
	// fieldManager is the name under which Argo CD applies.
	fieldManager = "argocd-controller"
)

func main() {
	settings := flag.String("settings", os.DevNull, "the ConfigMap argocd-cm")
	applicationFile := flag.String("application", os.DevNull, "a manifest with the compare options and sync options of the Application")
	automated := flag.Bool("automated", false, "print the sync status, and sync only if it is OutOfSync, as automated sync does")
	timeout := flag.Duration("timeout", time.Minute, "how long all of it may take")
	flag.Parse()
	if err := run(context.Background(), flag.Arg(0), *settings, *applicationFile, *automated, *timeout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, manifests, settings, applicationFile string, automated bool, timeout time.Duration) error {
	cfg, err := clientcmd.BuildConfigFromFlags("", os.Getenv(clientcmd.RecommendedConfigPathEnvVar))
	if err != nil {
		return err
	}
	cfg.QPS, cfg.Burst = 50, 100 // These are Argo CD's defaults.
	checks, err := readChecks(settings)
	if err != nil {
		return err
	}
	app, err := readOptions(applicationFile)
	if err != nil {
		return err
	}
	data, err := os.ReadFile(manifests)
	if err != nil {
		return err
	}
	objects, err := kube.SplitYAML(data)
	if err != nil {
		return err
	}
	for _, o := range objects {
		annotations := o.GetAnnotations()
		if annotations == nil {
			annotations = map[string]string{}
		}
		annotations[tracking] = trackingID(o)
		o.SetAnnotations(annotations)
	}
	live := cache.NewClusterCache(cfg, cache.SetLogr(logr.Discard()), cache.SetPopulateResourceInfoHandler(func(o *unstructured.Unstructured, _ bool) (info any, keep bool) {
		ours := o.GetAnnotations()[tracking] == trackingID(o)
		return ours, ours
	}))
	if err := live.EnsureSynced(); err != nil {
		return err
	}
	if automated {
		synced, err := isSynced(cfg, live, objects, app)
		if err != nil {
			return err
		}
		if synced {
			fmt.Println("Synced")
			return nil
		}
		fmt.Println("OutOfSync")
	}
	return reconcile(ctx, cfg, live, objects, app, checks, timeout)
}

// trackingID returns a value that is unique to the object, so that a copied annotation does not make Argo CD an owner.
func trackingID(o *unstructured.Unstructured) string {
	gvk := o.GroupVersionKind()
	return fmt.Sprintf("%s:%s/%s:%s/%s", application, gvk.Group, gvk.Kind, o.GetNamespace(), o.GetName())
}

func reconcile(ctx context.Context, cfg *rest.Config, live cache.ClusterCache, objects []*unstructured.Unstructured, app options, checks health.HealthOverride, timeout time.Duration) error {
	kubectl := &kube.KubectlCmd{Log: logr.Discard(), Tracer: tracing.NopTracer{}}
	phase, message, began := common.OperationRunning, "", metav1.Now()
	var results []common.ResourceSyncResult
	err := wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, timeout, true, func(context.Context) (bool, error) {
		found, err := live.GetManagedLiveObjs(objects, isTracked)
		if err != nil {
			return false, err
		}
		compared := sync.Reconcile(objects, found, "", live)
		if phase.Successful() {
			message = unhealthy(compared, checks)
			return message == "", nil
		}
		step, cleanup, err := sync.NewSyncContext("", compared, cfg, cfg, kubectl, "",
			sync.WithLogr(logr.Discard()),
			sync.WithInitialState(phase, message, results, began),
			sync.WithPrune(true),
			sync.WithServerSideApply(app.serverSideApply),
			sync.WithServerSideApplyManager(fieldManager),
			sync.WithClientSideApplyMigration(true, common.DefaultClientSideApplyMigrationManager),
			sync.WithHealthOverride(checks),
			sync.WithSyncWaveHook(pause),
		)
		if err != nil {
			return false, err
		}
		defer cleanup()
		step.Sync()
		if phase, message, results = step.GetState(); phase.Failed() {
			return false, errors.New(string(phase))
		}
		return false, nil
	})
	for _, r := range results {
		fmt.Println(r.Status, r.Message)
	}
	if err != nil {
		return fmt.Errorf("%w: %s", err, message)
	}
	return nil
}

// pause waits between two sync waves, so that controllers see the changes before the health of the objects is read.
func pause(_ common.SyncPhase, _ int, last bool) error {
	if !last {
		time.Sleep(2 * time.Second)
	}
	return nil
}

// unhealthy describes the first object from Git that is not healthy, or returns "".
func unhealthy(compared sync.ReconciliationResult, checks health.HealthOverride) string {
	for i, target := range compared.Target {
		if target == nil {
			continue // The object is no longer in Git, and is being pruned.
		}
		is := &health.HealthStatus{Status: health.HealthStatusMissing}
		if o := compared.Live[i]; o != nil {
			var err error
			if is, err = health.GetResourceHealth(o, checks); err != nil {
				return err.Error()
			}
		}
		// Argo CD treats an object of an unknown kind as healthy.
		if is != nil && is.Status != health.HealthStatusHealthy {
			return fmt.Sprintf("%s %s is %s: %s", target.GetKind(), target.GetName(), is.Status, is.Message)
		}
	}
	return ""
}
