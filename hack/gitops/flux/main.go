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

// Command flux updates the cluster in KUBECONFIG from one Git commit to the next. It applies the current objects,
// prunes the removed ones and waits for readiness, in the same order and with the same options as Flux's
// kustomize-controller
// (https://github.com/fluxcd/kustomize-controller/blob/main/internal/controller/kustomization_controller.go).
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/utils"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
)

// The Kustomization that owns the objects.
const name, namespace = "fleet", "flux-system"

const fieldManager = "kustomize-controller"

// cleanup undoes manual edits. Flux takes over the fields of each field manager whose name starts with one of these names,
// so its next apply removes the fields that are not in Git.
var cleanup = ssa.ApplyCleanupOptions{
	Annotations: []string{"kubectl.kubernetes.io/last-applied-configuration"},
	FieldManagers: []ssa.FieldManager{
		{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply},
		{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationUpdate},
		{Name: "before-first-apply", OperationType: metav1.ManagedFieldsOperationUpdate},
		{Name: fieldManager, OperationType: metav1.ManagedFieldsOperationUpdate},
	},
	Exclusions: map[string]string{"kustomize.toolkit.fluxcd.io/ssa": "merge"},
}

func main() {
	before := flag.String("before", os.DevNull, "the manifests of the commit that was applied last")
	force := flag.Bool("force", false, "spec.force of the Kustomization")
	timeout := flag.Duration("timeout", time.Minute, "spec.timeout of the Kustomization")
	flag.Parse()
	log.SetLogger(zap.New())
	if err := run(context.Background(), *before, flag.Arg(0), *force, *timeout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, before, after string, force bool, timeout time.Duration) error {
	cfg, err := clientcmd.BuildConfigFromFlags("", os.Getenv(clientcmd.RecommendedConfigPathEnvVar))
	if err != nil {
		return err
	}
	c, err := client.New(cfg, client.Options{})
	if err != nil {
		return err
	}
	applied, err := read(before)
	if err != nil {
		return err
	}
	objects, err := read(after)
	if err != nil {
		return err
	}
	manager := ssa.NewResourceManager(c, polling.NewStatusPoller(c, c.RESTMapper(), polling.Options{}), ssa.Owner{
		Field: fieldManager, Group: "kustomize.toolkit.fluxcd.io",
	})
	return reconcile(ctx, manager, applied, objects, force, timeout)
}

func reconcile(ctx context.Context, manager *ssa.ResourceManager, applied, objects []*unstructured.Unstructured, force bool, timeout time.Duration) error {
	manager.SetOwnerLabels(objects, name, namespace)
	options := ssa.DefaultApplyOptions()
	options.Force = force
	options.Cleanup = cleanup
	changes, err := manager.ApplyAll(ctx, objects, options)
	if err != nil {
		return err
	}
	fmt.Println(changes)

	stale := slices.DeleteFunc(applied, func(was *unstructured.Unstructured) bool {
		return slices.ContainsFunc(objects, func(is *unstructured.Unstructured) bool {
			return utils.FmtUnstructured(is) == utils.FmtUnstructured(was)
		})
	})
	changes, err = manager.DeleteAll(ctx, stale, ssa.DeleteOptions{
		PropagationPolicy: metav1.DeletePropagationBackground,
		Inclusions:        manager.GetOwnerLabels(name, namespace),
	})
	if err != nil {
		return err
	}
	fmt.Println(changes)
	return manager.Wait(objects, ssa.WaitOptions{Interval: 100 * time.Millisecond, Timeout: timeout, FailFast: true})
}

func read(path string) ([]*unstructured.Unstructured, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return utils.ReadObjects(file)
}
