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

package aetherinstallation

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/fields"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
)

// The Aether service mesh, https://github.com/bpalermo/aether, has the same Namespace, DaemonSet, ServiceAccount, CNI
// plugin, socket and taint as this provider's agent. A name therefore does not show who owns an object. Neither does
// the ApplySet label, because earlier releases added it to every object that had one of these names.

const (
	partOfLabel    = "app.kubernetes.io/part-of"
	managedByLabel = "app.kubernetes.io/managed-by"

	helm                  = "Helm"
	helmReleaseAnnotation = "meta.helm.sh/release-name"

	// cniConfVolume is a volume of the agent DaemonSet in the manifests of every release.
	cniConfVolume = "cni-conf"

	// ownerRecheckInterval is how often the objects of other owners are read while they block a write. They are not watched.
	ownerRecheckInterval = 30 * time.Second
)

// installedAgents holds the DaemonSets of a cluster that install a CNI plugin with Aether's name. Each may be nil.
type installedAgents struct {
	// own is a member of the ApplySet, or comes from this provider's kustomize base.
	own *appsv1.DaemonSet
	// foreign is any other agent.
	foreign *appsv1.DaemonSet
}

// readAgents finds the agents in all namespaces, because a Helm release can have any name and namespace. An agent is
// foreign if it has Aether's name or Pod label but is not this provider's DaemonSet, as in the Aether service mesh.
func readAgents(ctx context.Context, live client.Reader) (installedAgents, error) {
	var found installedAgents
	for page, err := range pages.List[appsv1.DaemonSetList](ctx, live) {
		if err != nil {
			return installedAgents{}, fmt.Errorf("listing DaemonSets: %w", err)
		}
		for _, ds := range page.Items {
			ds.SetGroupVersionKind(daemonSetKind)
			hasAgentName := client.ObjectKeyFromObject(&ds) == gate.AetherDaemonSet
			switch {
			case hasAgentName && isOwnAgent(&ds):
				found.own = &ds // This controller applied it, or a user installed it from this provider's kustomize base.
			case hasAgentName || ds.Spec.Template.Labels[agent.NameLabel] == agent.Name:
				found.foreign = &ds
			}
		}
	}
	return found, nil
}

// isOwnAgent reports whether a DaemonSet was created from this provider's manifests. An overlay can change labels and
// images, but the uninstall overlay and the CNI directory patches rely on the names of the container and the volume.
func isOwnAgent(ds *appsv1.DaemonSet) bool {
	if ds.Labels[memberLabel] == applySetID {
		return true
	}
	pod := &ds.Spec.Template.Spec
	hasVolume := slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == cniConfVolume })
	return hasVolume && agentImage(pod) != ""
}

// findConflict returns a message that explains why nothing may be applied, or "". Another Aether agent is always a
// conflict. Another owner's object with the name of a desired one is a conflict only before the first installation.
func (s *scope) findConflict(ctx context.Context, live client.Reader, inv *inventory, agents installedAgents, desired []*unstructured.Unstructured) (string, error) {
	if agents.foreign != nil {
		owner, err := describeOwner(ctx, live, agents.foreign)
		problem := "Nothing is applied, because both agents would install the CNI plugin " + agent.PluginType +
			". Exclude the Cluster from the AetherAddon's clusterSelector and use a NodeGate for that agent, or uninstall that agent"
		if s.deleting {
			problem = "The uninstall would also remove its CNI plugin from the Nodes. Uninstall that agent until this uninstall has finished. " + skipUninstallHint
		}
		return fmt.Sprintf("%s is another Aether agent, which belongs to %s. %s", displayName(agents.foreign), owner, problem), err
	}

	if agents.own != nil || s.mayHaveHadAgents(inv) {
		return "", nil // The installation exists, and its objects are adopted or restored.
	}

	o, err := findForeignObject(ctx, live, inv, desired)
	if err != nil || o == nil {
		return "", err
	}

	owner, err := describeOwner(ctx, live, o)
	return fmt.Sprintf("%s already exists and belongs to %s. Nothing is applied, because Aether needs that name. "+
		"Delete the object, or exclude the Cluster from the AetherAddon's clusterSelector", displayName(o), owner), err
}

// findForeignObject returns an object of another owner that a first installation would overwrite, or nil. The Namespace
// may have any owner, because it is never deleted.
func findForeignObject(ctx context.Context, live client.Reader, inv *inventory, desired []*unstructured.Unstructured) (client.Object, error) {
	// The ApplySet parent ConfigMap is written too, but is not among the desired objects.
	if inv.parent == nil {
		o, err := getMetadata(ctx, live, configMapKind, parentKey)
		if err != nil {
			return nil, err
		}
		if o != nil && !isParent(o) {
			return o, nil
		}
	}

	for _, wanted := range desired {
		if wanted.GroupVersionKind() == namespaceKind {
			continue
		}
		o, err := getMetadata(ctx, live, wanted.GroupVersionKind(), client.ObjectKeyFromObject(wanted))
		if err != nil {
			return nil, err
		}
		// An object from this controller or from this provider's kustomize base is adopted, unless Helm manages it.
		if o != nil && !isFromManifests(o) {
			return o, nil
		}
	}
	return nil, nil
}

// getMetadata returns the metadata of an object, or nil if the object does not exist.
func getMetadata(ctx context.Context, live client.Reader, kind schema.GroupVersionKind, key client.ObjectKey) (client.Object, error) {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(kind)
	err := live.Get(ctx, key, o)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading %s %s: %w", kind.Kind, key.Name, err)
	}

	o.SetGroupVersionKind(kind)
	return o, nil
}

// isFromManifests reports whether this controller or the kustomize base has created an object.
func isFromManifests(o client.Object) bool {
	marked := sourceHash(o) != "" || o.GetLabels()[partOfLabel] == "aether"
	return marked && !belongsToChart(o)
}

// belongsToChart reports whether an object has Helm's label, and did not get it from spec.patches.
func belongsToChart(o client.Object) bool {
	if cached, ok := o.(cachedObject); ok {
		return cached.belongsToChart
	}
	return o.GetLabels()[managedByLabel] == helm && !fields.Managers(o, "metadata", "labels", managedByLabel).Has(v1alpha1.AetherFieldManager)
}

// mustKeep reports whether a member of the ApplySet must not be deleted, because it is not only Aether's. foreignAgent
// may be nil.
func mustKeep(o client.Object, foreignAgent *appsv1.DaemonSet) bool {
	kind := o.GetObjectKind().GroupVersionKind()
	switch {
	case kind == namespaceKind:
		return true // It may hold the objects of others, such as a pull Secret.
	case isWorkloadKind(kind):
		return false // It runs this provider's Pods, even if another tool created it.
	case belongsToChart(o):
		return true // Helm manages it. Earlier releases added such an object to the ApplySet if its name matched.
	case foreignAgent == nil:
		return false
	default:
		return runsAsServiceAccount(foreignAgent, o) || otherManagers(o).Len() > 0 // The other agent may depend on it.
	}
}

// runsAsServiceAccount reports whether o is the ServiceAccount of a DaemonSet's Pods.
func runsAsServiceAccount(ds *appsv1.DaemonSet, o client.Object) bool {
	account := client.ObjectKey{Namespace: ds.Namespace, Name: ds.Spec.Template.Spec.ServiceAccountName}
	return o.GetObjectKind().GroupVersionKind() == serviceAccountKind && client.ObjectKeyFromObject(o) == account
}

// otherManagers returns the field managers of an object, except for this controller's and those of the status.
func otherManagers(o client.Object) sets.Set[string] {
	managers := sets.New[string]()
	for _, entry := range o.GetManagedFields() {
		if entry.Subresource == "" && !isOwnManager(entry) {
			managers.Insert(entry.Manager)
		}
	}
	return managers
}

// isOwnManager reports whether an entry belongs to one of this controller's field managers.
func isOwnManager(entry metav1.ManagedFieldsEntry) bool {
	return strings.HasPrefix(entry.Manager, v1alpha1.AetherFieldManager)
}

// describeOwner names the tool that manages an object. If the object has no label for that, it names the field managers
// and the tool that manages the object's Namespace.
func describeOwner(ctx context.Context, live client.Reader, o client.Object) (string, error) {
	tool := managingTool(o)
	if tool != "" {
		return tool, nil
	}

	owner := "another user or controller"
	managers := otherManagers(o)
	if managers.Len() > 0 {
		owner = "field manager " + strings.Join(sets.List(managers), ", ")
	}
	if o.GetNamespace() == "" {
		return owner, nil
	}

	namespace, err := getMetadata(ctx, live, namespaceKind, client.ObjectKey{Name: o.GetNamespace()})
	if err != nil {
		return owner, err
	}
	if namespace == nil || managingTool(namespace) == "" {
		return owner, nil
	}
	return owner + ", in a Namespace of " + managingTool(namespace), nil
}

func managingTool(o client.Object) string {
	release := o.GetAnnotations()[helmReleaseAnnotation]
	if release != "" {
		return "Helm release " + release
	}
	return o.GetLabels()[managedByLabel]
}
