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

package uninstall

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

// The kinds with which installers record a provider.
var (
	turtlesProvider    = schema.GroupKind{Group: "turtles-capi.cattle.io", Kind: "CAPIProvider"}
	operatorProvider   = schema.GroupKind{Group: "operator.cluster.x-k8s.io", Kind: "AddonProvider"}
	clusterctlProvider = schema.GroupKind{Group: "clusterctl.cluster.x-k8s.io", Kind: "Provider"}
)

// leftoverCommands delete what an installer leaves behind. They never name another namespace, which may be shared.
var leftoverCommands = []string{
	"kubectl delete -l " + clusterv1.ProviderNameLabel + "=" + config.ProviderName +
		" crds,validatingwebhookconfigurations,validatingadmissionpolicies,validatingadmissionpolicybindings,clusterroles,clusterrolebindings",
	"kubectl delete namespace " + config.Namespace + " --ignore-not-found",
}

// describeLastCommands returns the text that ends a complete uninstall.
func describeLastCommands(ctx context.Context, c client.Client, f *fleet) (string, error) {
	l := &lister{client: c}
	var providers []*unstructured.Unstructured
	for _, kind := range []schema.GroupKind{turtlesProvider, operatorProvider, clusterctlProvider} { // Each one creates the next.
		if f.hasCRDInGroup(kind.Group) {
			providers = append(providers, items[*unstructured.Unstructured](ctx, l, l.listOfKind(kind)...)...)
		}
	}

	providers = slices.DeleteFunc(providers, func(o *unstructured.Unstructured) bool { return !isThisProvider(o) })
	const indent = "\n     "
	removal := "1. Remove the deleted objects, the variable schedule and the annotation " + v1alpha1.ReplicasOwnerAnnotation + " from your manifests and topologies."
	return strings.Join([]string{
		"Cluster API now scales the pools. Finish in this order:",
		strings.Join(append([]string{removal}, f.describeWriters()...), indent),
		"2. Apply the changed manifests, and start your tools again. Run `helm upgrade` for each Helm release that had such an object.",
		"   If you delete the CRDs first, Helm can neither upgrade nor uninstall that release.",
		"3. Delete the provider:" + indent + describeDeletionOfProvider(providers),
		"4. Delete anything that the installer has left behind:" + indent + strings.Join(leftoverCommands, indent),
	}, "\n") + "\n", l.err
}

func isThisProvider(o *unstructured.Unstructured) bool {
	const name = "5spot"
	inSpec, _, _ := unstructured.NestedString(o.Object, "spec", "name")
	return o.GetName() == name || o.GetName() == config.ProviderName || inSpec == name
}

// describeDeletionOfProvider names the deletion with the installer. The first of the providers is its record, if it keeps one.
func describeDeletionOfProvider(providers []*unstructured.Unstructured) string {
	if len(providers) == 0 {
		return "Remove it from the manifests of the tool that installed it. If you applied a file, run `kubectl delete -f install.yaml`."
	}

	provider := providers[0]
	kind := provider.GroupVersionKind().GroupKind()
	s, isFromGit := sourceOf(provider)
	switch {
	case isFromGit:
		return fmt.Sprintf("Remove it from the manifests of %s.", s)
	case kind != clusterctlProvider:
		return fmt.Sprintf("kubectl delete %s %s -n %s", strings.ToLower(kind.String()), provider.GetName(), provider.GetNamespace())
	case provider.GetNamespace() != config.Namespace:
		return "clusterctl delete --addon 5spot --include-crd"
	default:
		return "clusterctl delete --addon 5spot --include-crd --include-namespace"
	}
}
