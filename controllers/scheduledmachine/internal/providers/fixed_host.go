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

package providers

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// hostLabel holds a hash of the fixed address with which an infrastructure object was created. It lets the API server
// leave out the objects of other hosts, which matters when a thousand windows open at once.
const hostLabel = "5spot.finos.org/host"

// FixedHost returns the address of the existing host that an embedded spec names, or "". Templates cannot name one.
func (c Source) FixedHost() string {
	if c.Embedded == nil {
		return ""
	}
	obj, err := fromEmbedded(c.Embedded)
	if err != nil || picksAnyFreeHost(obj) {
		return ""
	}
	return hostAddress(obj)
}

// HostOf returns the address of the existing host that a Machine uses, or "". It reads the infrastructure object,
// because a running Machine keeps its host when the spec changes.
func (r Client) HostOf(ctx context.Context, machine *clusterv1.Machine) (string, error) {
	kind := KindsOf(machine).Infrastructure
	if kind.Kind != remoteMachine {
		return "", nil
	}

	obj, err := r.Read(ctx, kind, client.ObjectKeyFromObject(machine))
	return hostAddress(obj), err
}

// NamesHost reports whether the name of the infrastructure object is also the name of its host, in all namespaces.
func (c Source) NamesHost() bool { return findsHostByName(c.Kind) }

// ClaimedHost returns the address or the name of the host that an infrastructure object of the given name would use. It
// returns "" if the provider gives each object a host of its own.
func (c Source) ClaimedHost(name string) string {
	if c.NamesHost() {
		return name
	}
	return c.FixedHost()
}

// HostUsers reads from the API server the infrastructure objects that use the host which owner claims, except those that
// were created for another host. If the manager may not list all namespaces, it searches only that of owner.
func (r Client) HostUsers(ctx context.Context, c Source, owner client.ObjectKey) ([]*unstructured.Unstructured, error) {
	if c.NamesHost() {
		return r.listHostUsers(ctx, c, owner, client.MatchingFields{"metadata.name": owner.Name})
	}
	// Objects from a pool, from an earlier release or of other Machines have no label.
	return r.listAddressUsers(ctx, c, owner, hostLabel+"="+HashJSON(c.FixedHost()), "!"+hostLabel)
}

// EditedHostUsers returns the objects that [Client.HostUsers] omits, whose address was edited in place. It is
// expensive, because it reads the objects of all other hosts.
func (r Client) EditedHostUsers(ctx context.Context, c Source, owner client.ObjectKey) ([]*unstructured.Unstructured, error) {
	if c.NamesHost() { // A name cannot be edited.
		return nil, nil
	}
	return r.listAddressUsers(ctx, c, owner, hostLabel+","+hostLabel+"!="+HashJSON(c.FixedHost()))
}

// listAddressUsers returns the objects that match one of the label selectors, and have the source's fixed address.
func (r Client) listAddressUsers(ctx context.Context, c Source, owner client.ObjectKey, selectors ...string) ([]*unstructured.Unstructured, error) {
	var candidates []*unstructured.Unstructured
	for _, text := range selectors {
		selector, err := labels.Parse(text)
		if err != nil {
			return nil, err
		}
		found, err := r.listHostUsers(ctx, c, owner, client.MatchingLabelsSelector{Selector: selector})
		if err != nil {
			return nil, err
		}
		candidates = append(candidates, found...)
	}

	host := c.FixedHost()
	return slices.DeleteFunc(candidates, func(obj *unstructured.Unstructured) bool { return hostAddress(obj) != host }), nil
}

func (r Client) listHostUsers(ctx context.Context, c Source, owner client.ObjectKey, selector client.ListOption) (users []*unstructured.Unstructured, err error) {
	gvk, err := r.ServedVersion(ctx, c.Kind)
	if meta.IsNoMatchError(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}

	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	err = r.APIReader.List(ctx, list, selector)
	if apierrors.IsForbidden(err) {
		err = r.APIReader.List(ctx, list, selector, client.InNamespace(owner.Namespace))
	}
	if err != nil {
		return nil, fmt.Errorf("checking whether host %s is in use: %w", c.ClaimedHost(owner.Name), err)
	}

	for i := range list.Items {
		users = append(users, &list.Items[i])
	}
	return users, nil
}
