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

package check

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/restmapper"
)

// source holds the values that a run copies from the user's MachineDeployment. The watch filter is the only label among
// them. Other labels, annotations and selectors could make controllers treat the run's Machines as part of that pool.
type source struct {
	cluster        *unstructured.Unstructured
	version        string
	failureDomain  string
	watchFilter    string
	bootstrap      template
	infrastructure template
}

// template is a provider's template, and the kind of the objects that are cloned from it.
type template struct {
	group, kind, name string
	clones            kind
}

func (t template) String() string { return t.kind + " " + t.name }

func (t template) reference() fields {
	return fields{"apiGroup": t.group, "kind": t.kind, "name": t.name}
}

func readSource(ctx context.Context, c *cluster, name string) (source, error) {
	mapper, err := discoverKinds(c)
	if err != nil {
		return source{}, err
	}
	pool, err := readPool(ctx, c, name)
	if err != nil {
		return source{}, err
	}
	machine, _, _ := unstructured.NestedMap(pool.Object, "spec", "template", "spec")
	s := source{version: text(machine, "version"), failureDomain: text(machine, "failureDomain")}
	s.cluster, err = c.get(ctx, clusterKind, text(pool.Object, "spec", "clusterName"))
	if err != nil {
		return source{}, err
	}
	s.watchFilter = cmp.Or(pool.GetLabels()[watchLabel], s.cluster.GetLabels()[watchLabel])
	paused, _, _ := unstructured.NestedBool(s.cluster.Object, "spec", "paused")
	if paused || s.cluster.GetDeletionTimestamp() != nil {
		return source{}, fmt.Errorf("the Cluster %s is paused or is being deleted, so it gets no Machines: resume it, or use another Cluster", s.cluster.GetName())
	}
	s.bootstrap, err = readTemplate(ctx, c, mapper, machine, "bootstrap", "configRef")
	if err == nil {
		s.infrastructure, err = readTemplate(ctx, c, mapper, machine, "infrastructureRef")
	}
	if err != nil {
		return source{}, fmt.Errorf("cannot use MachineDeployment %s: %w; choose a pool that can create Machines from templates", name, err)
	}
	return s, nil
}

// discoverKinds returns the kinds of the management cluster. It fails if Cluster API or this provider is missing.
func discoverKinds(c *cluster) (meta.RESTMapper, error) {
	groups, err := restmapper.GetAPIGroupResources(c.discovery)
	if err != nil {
		return nil, fmt.Errorf("cannot reach the management cluster: %w; check the kubeconfig", err)
	}
	mapper := restmapper.NewDiscoveryRESTMapper(groups)
	for _, k := range []kind{machineDeploymentKind, scheduledMachineKind, scheduledPoolKind, bookingKind, overrideKind} {
		if _, err := mapper.KindFor(k.resource); err != nil {
			return nil, fmt.Errorf("the cluster has no kind %s in %s: use the kubeconfig of a management cluster that has Cluster API and the 5spot add-on provider",
				k.name, k.resource.GroupVersion())
		}
	}
	return mapper, nil
}

func readPool(ctx context.Context, c *cluster, name string) (*unstructured.Unstructured, error) {
	pool, err := c.get(ctx, machineDeploymentKind, name)
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("the namespace %s has no MachineDeployment %s: choose one from `kubectl get machinedeployments --all-namespaces`", c.namespace, name)
	}
	if err != nil {
		return nil, err
	}
	if runsControlPlane(pool) {
		return nil, fmt.Errorf("the MachineDeployment %s runs a control plane, which is never scheduled: choose a pool of workers", name)
	}
	return pool, nil
}

// runsControlPlane reports whether the pool's Machines have a label of Cluster API or Rancher for control planes.
func runsControlPlane(pool *unstructured.Unstructured) bool {
	labels, _, _ := unstructured.NestedStringMap(pool.Object, "spec", "template", "metadata", "labels")
	for key, value := range labels {
		isRancherRole := key == "rke.cattle.io/control-plane-role" || key == "rke.cattle.io/etcd-role"
		if key == "cluster.x-k8s.io/control-plane" || isRancherRole && value != "false" {
			return true
		}
	}
	return false
}

func readTemplate(ctx context.Context, c *cluster, mapper meta.RESTMapper, machine fields, path ...string) (template, error) {
	reference, found, _ := unstructured.NestedMap(machine, path...)
	if !found {
		return template{}, fmt.Errorf("spec.template.spec.%s is not set", strings.Join(path, "."))
	}
	t := template{group: text(reference, "apiGroup"), kind: text(reference, "kind"), name: text(reference, "name")}
	templates, err := findKind(mapper, t.group, t.kind)
	if err != nil {
		return template{}, err
	}
	if _, err := c.get(ctx, templates, t.name); err != nil {
		return template{}, err
	}
	t.clones, err = findKind(mapper, t.group, strings.TrimSuffix(t.kind, "Template"))
	return t, err
}

func findKind(mapper meta.RESTMapper, group, name string) (kind, error) {
	mapping, err := mapper.RESTMapping(schema.GroupKind{Group: group, Kind: name})
	if err != nil {
		return kind{}, err
	}
	return kind{name: name, resource: mapping.Resource}, nil
}
