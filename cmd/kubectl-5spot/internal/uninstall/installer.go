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
		providers = append(providers, items[*unstructured.Unstructured](ctx, l, l.listOfKind(kind)...)...)
	}
	providers = slices.DeleteFunc(providers, func(o *unstructured.Unstructured) bool { return !isThisProvider(o) })
	text := "Cluster API now scales the pools. Wait until `kubectl get machines -A` shows no Machine in the phase Deleting.\n" +
		"The drain timeouts of the schedules no longer apply, so a PodDisruptionBudget can block a drain. `kubectl describe machine` names it.\n" +
		"Remove the deleted objects, the variable schedule and the annotation " + v1alpha1.ReplicasOwnerAnnotation + " from your manifests\n" +
		"and topologies, or they are applied again.\n\n" +
		describeDeletionOfProvider(f, providers) + "\n\n" +
		"Then delete anything that the installer has left behind:\n  " + strings.Join(leftoverCommands, "\n  ") + "\n"
	return text, l.err
}

func isThisProvider(o *unstructured.Unstructured) bool {
	const name = "5spot"
	inSpec, _, _ := unstructured.NestedString(o.Object, "spec", "name")
	return o.GetName() == name || o.GetName() == config.ProviderName || inSpec == name
}

// describeDeletionOfProvider names the deletion with the installer. The first of the providers is its record, if it keeps one.
func describeDeletionOfProvider(f *fleet, providers []*unstructured.Unstructured) string {
	const intro = "Now delete the provider:\n  "
	fromGit := func(s source) string { return fmt.Sprintf("Now remove the provider from the manifests of %s.", s) }
	if len(providers) == 0 {
		for _, crd := range f.crds {
			s, found := sourceOf(crd)
			if found && strings.HasSuffix(crd.Name, "."+v1alpha1.GroupVersion.Group) {
				return fromGit(s)
			}
		}
		return "Now delete the provider, with the file that you applied:\n  kubectl delete -f install.yaml"
	}
	provider := providers[0]
	kind := provider.GroupVersionKind().GroupKind()
	s, isFromGit := sourceOf(provider)
	switch {
	case isFromGit:
		return fromGit(s)
	case kind != clusterctlProvider:
		return intro + fmt.Sprintf("kubectl delete %s %s -n %s", strings.ToLower(kind.String()), provider.GetName(), provider.GetNamespace())
	case provider.GetNamespace() != config.Namespace:
		return intro + "clusterctl delete --addon 5spot --include-crd"
	default:
		return intro + "clusterctl delete --addon 5spot --include-crd --include-namespace"
	}
}
