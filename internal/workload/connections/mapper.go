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

package connections

import (
	"fmt"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// builtInKinds has the kinds that the controllers use and that every supported cluster serves.
var builtInKinds = func() meta.RESTMapper {
	groups := []struct {
		name              string
		namespaced, other []string
	}{
		{"", []string{"ConfigMap", "Event", "Pod", "ResourceQuota", "ServiceAccount"}, []string{"Namespace", "Node"}},
		{"apps", []string{"DaemonSet", "Deployment"}, nil},
		{"policy", []string{"PodDisruptionBudget"}, nil},
		{"rbac.authorization.k8s.io", []string{"Role", "RoleBinding"}, []string{"ClusterRole", "ClusterRoleBinding"}},
		{"scheduling.k8s.io", nil, []string{"PriorityClass"}},
	}
	var versions []schema.GroupVersion
	for _, group := range groups {
		versions = append(versions, schema.GroupVersion{Group: group.name, Version: "v1"})
	}
	table := meta.NewDefaultRESTMapper(versions)
	for i, group := range groups {
		for _, kind := range group.namespaced {
			table.Add(versions[i].WithKind(kind), meta.RESTScopeNamespace)
		}
		for _, kind := range group.other {
			table.Add(versions[i].WithKind(kind), meta.RESTScopeRoot)
		}
	}
	return table
}()

// mapper asks a cluster only about the kinds that are missing from a shared table, and keeps only those answers.
type mapper struct {
	meta.RESTMapper
	config *rest.Config
	// discovered maps a GroupVersionKind to its mapping.
	discovered sync.Map
}

// RESTMapping returns a [meta.NoKindMatchError] if the cluster does not serve the kind. Without versions, it tries
// those that the cluster serves.
func (m *mapper) RESTMapping(groupKind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	mapping, noMatch := m.RESTMapper.RESTMapping(groupKind, versions...)
	if noMatch == nil {
		return mapping, nil
	}

	var err error
	if len(versions) == 0 {
		versions, err = m.servedVersions(groupKind.Group)
		if err != nil {
			return nil, fmt.Errorf("finding the versions of %s: %w", groupKind, err)
		}
	}

	for _, version := range versions {
		mapping, err = m.discover(groupKind.WithVersion(version))
		if err != nil {
			return nil, fmt.Errorf("checking whether the cluster serves %s: %w", groupKind.Kind, err)
		}
		if mapping != nil {
			return mapping, nil
		}
	}
	return nil, noMatch
}

// servedVersions returns the versions of an API group, in the cluster's order of preference.
func (m *mapper) servedVersions(group string) (versions []string, err error) {
	api, err := discovery.NewDiscoveryClientForConfig(m.config)
	if err != nil {
		return nil, err
	}

	all, err := api.WithLegacy().ServerGroups() // Aggregated discovery would also return all resources.
	if err != nil {
		return nil, err
	}

	for _, served := range all.Groups {
		if served.Name != group {
			continue
		}
		for _, version := range served.Versions {
			versions = append(versions, version.Version)
		}
	}
	return versions, nil
}

// discover returns nil if the cluster does not serve the kind.
func (m *mapper) discover(kind schema.GroupVersionKind) (*meta.RESTMapping, error) {
	if known, found := m.discovered.Load(kind); found {
		return known.(*meta.RESTMapping), nil
	}

	api, err := discovery.NewDiscoveryClientForConfig(m.config)
	if err != nil {
		return nil, err
	}

	served, err := api.ServerResourcesForGroupVersion(kind.GroupVersion().String())
	if err != nil {
		return nil, client.IgnoreNotFound(err)
	}

	for _, resource := range served.APIResources {
		if resource.Kind != kind.Kind || strings.Contains(resource.Name, "/") {
			continue
		}
		mapping := &meta.RESTMapping{GroupVersionKind: kind, Resource: kind.GroupVersion().WithResource(resource.Name), Scope: meta.RESTScopeRoot}
		if resource.Namespaced {
			mapping.Scope = meta.RESTScopeNamespace
		}
		m.discovered.Store(kind, mapping)
		return mapping, nil
	}
	return nil, nil
}
