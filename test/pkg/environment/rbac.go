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

package environment

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// managerUser is the manager's ServiceAccount.
const managerUser = "system:serviceaccount:" + config.Namespace + ":" + config.NamePrefix + "manager"

// ManagerConfig returns a client configuration for the management cluster with exactly the RBAC permissions of an
// installed manager.
func (e *Environment) ManagerConfig() (*rest.Config, error) {
	return e.Management.ConfigFor(managerUser, "system:serviceaccounts", "system:serviceaccounts:"+config.Namespace, "system:authenticated")
}

// installRBAC creates the ServiceAccount, the RBAC objects and the ValidatingWebhookConfiguration from config/default,
// and a role for the host provider's kinds. The manager makes that webhook configuration the owner of its
// ExtensionConfig.
func (e *Environment) installRBAC(ctx context.Context) error {
	objects, err := Kustomize("config/default")
	if err != nil {
		return err
	}
	installed := []client.Object{HostRole()}
	for _, object := range objects {
		if object.GroupVersionKind().Group == rbacv1.GroupName || object.GetKind() == "ServiceAccount" || object.GetKind() == "ValidatingWebhookConfiguration" {
			installed = append(installed, object)
		}
	}
	for _, object := range installed {
		if err := e.Client.Create(ctx, object); err != nil {
			return fmt.Errorf("installing the manager's RBAC objects: %w", err)
		}
		// ClusterRoles are not aggregated without kube-controller-manager, so bind the role directly.
		if object.GetLabels()[aggregatedLabel] != "" && !e.options.ControllerManager {
			if err := bind(ctx, e.Client, object.GetName(), managerUser); err != nil {
				return err
			}
		}
	}
	return nil
}

// aggregatedLabel marks the ClusterRoles that are aggregated into the manager's role.
const aggregatedLabel = "5spot.finos.org/aggregate-to-manager"

// bind binds a ClusterRole to a user.
func bind(ctx context.Context, c client.Client, role, user string) error {
	if err := c.Create(ctx, &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: role + "-of-test"},
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
		Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user}},
	}); err != nil {
		return fmt.Errorf("granting %s to %s: %w", role, user, err)
	}
	return nil
}

// Kustomize returns the output of `kustomize build` for a directory. A relative path starts at the repository root.
func Kustomize(dir string) ([]*unstructured.Unstructured, error) {
	if !filepath.IsAbs(dir) {
		root, err := binaries.Repository()
		if err != nil {
			return nil, err
		}
		dir = filepath.Join(root, dir)
	}
	rendered, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), dir)
	if err != nil {
		return nil, fmt.Errorf("rendering %s: %w", dir, err)
	}
	var objects []*unstructured.Unstructured
	for _, r := range rendered.Resources() {
		manifest, err := r.MarshalJSON()
		object := &unstructured.Unstructured{}
		if err = errors.Join(err, object.UnmarshalJSON(manifest)); err != nil {
			return nil, fmt.Errorf("reading %s %s: %w", r.GetKind(), r.GetName(), err)
		}
		objects = append(objects, object)
	}
	return objects, nil
}

// GrantManagerRole binds config/rbac/role.yaml to a user. It is for suites without kube-controller-manager, in
// which ClusterRoles are not aggregated.
func GrantManagerRole(ctx context.Context, c client.Client, user string) error {
	root, err := binaries.Repository()
	if err != nil {
		return err
	}
	text, err := os.ReadFile(filepath.Join(root, "config", "rbac", "role.yaml"))
	if err != nil {
		return err
	}
	role := &rbacv1.ClusterRole{}
	if err := yaml.UnmarshalStrict(text, role); err != nil {
		return fmt.Errorf("reading the manager's role: %w", err)
	}
	if err := c.Create(ctx, role); err != nil {
		return fmt.Errorf("installing the manager's role: %w", err)
	}
	return bind(ctx, c, role.Name, user)
}

// HostRole returns a ClusterRole that gives the manager access to the host provider's kinds. It follows the
// documented procedure for adding a provider.
func HostRole() *rbacv1.ClusterRole {
	childVerbs := []string{"get", "list", "watch", "create", "delete"}
	templateVerbs := []string{"get", "patch", "delete"}
	rule := func(group string, verbs []string, resources ...string) rbacv1.PolicyRule {
		return rbacv1.PolicyRule{APIGroups: []string{group + ".cluster.x-k8s.io"}, Resources: resources, Verbs: verbs}
	}
	return &rbacv1.ClusterRole{
		ObjectMeta: metav1.ObjectMeta{Name: "host-provider", Labels: map[string]string{aggregatedLabel: "true"}},
		Rules: []rbacv1.PolicyRule{
			rule("infrastructure", childVerbs, "hostmachines"),
			rule("bootstrap", childVerbs, "hostconfigs"),
			rule("infrastructure", templateVerbs, "hostmachinetemplates"),
			rule("bootstrap", templateVerbs, "hostconfigtemplates"),
			rule("controlplane", []string{"get"}, "hostcontrolplanes"),
		},
	}
}
