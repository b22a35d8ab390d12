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

package controlplane

import (
	"context"
	"fmt"
	"net/http"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
)

// Files in the control plane's temporary directory.
const (
	caCertFile               = "ca.crt"
	caKeyFile                = "ca.key"
	servingCertFile          = "serving.crt"
	servingKeyFile           = "serving.key"
	serviceAccountKeyFile    = "service-account.key"
	serviceAccountPublicFile = "service-account.pub"
	kubeletClientCertFile    = "kubelet-client.crt"
	kubeletClientKeyFile     = "kubelet-client.key"
)

// groupMasters is the group that bypasses authorization.
const groupMasters = "system:masters"

// serviceAccountNamespace holds the ServiceAccounts that ServiceAccountKubeconfig creates.
const serviceAccountNamespace = metav1.NamespaceSystem

// writeCredentials creates the CA, the API server's certificates and token signing key, and the admin client.
func (cp *ControlPlane) writeCredentials() error {
	ca, err := pki.NewCA(cp.options.Name + "-ca")
	if err != nil {
		return err
	}
	cp.ca = ca
	serving, err := ca.Serving("kubernetes", "kubernetes.default", "kubernetes.default.svc", serviceAddress, cp.options.Address)
	if err != nil {
		return err
	}
	private, public, err := pki.NewKey()
	if err != nil {
		return err
	}
	kubeletClient, err := ca.Client("kube-apiserver-kubelet-client", groupMasters)
	if err != nil {
		return err
	}
	for name, data := range map[string][]byte{
		caCertFile:               ca.Cert,
		caKeyFile:                ca.Key,
		servingCertFile:          serving.Cert,
		servingKeyFile:           serving.Key,
		serviceAccountKeyFile:    private,
		serviceAccountPublicFile: public,
		kubeletClientCertFile:    kubeletClient.Cert,
		kubeletClientKeyFile:     kubeletClient.Key,
	} {
		if _, err := cp.work.WriteFile(name, data); err != nil {
			return err
		}
	}
	return cp.makeClients()
}

// makeClients creates the admin client configuration and the probe client.
func (cp *ControlPlane) makeClients() (err error) {
	if cp.admin, err = cp.ConfigFor("harness-admin", groupMasters); err != nil {
		return err
	}
	prober, err := cp.ConfigFor("harness-probe", groupMasters)
	if err != nil {
		return err
	}
	tlsConfig, err := rest.TLSConfigFor(prober)
	if err != nil {
		return fmt.Errorf("creating the readiness probe's client: %w", err)
	}
	cp.probe = &http.Client{
		Transport: &http.Transport{TLSClientConfig: tlsConfig},
		Timeout:   5 * time.Second,
	}
	return nil
}

// Config is an administrator's client configuration (group system:masters) without a
// client-side rate limit. Each call returns a copy.
func (cp *ControlPlane) Config() *rest.Config { return rest.CopyConfig(cp.admin) }

// ConfigFor returns a client configuration with a new certificate for the user and groups, and no client-side rate
// limit. RBAC determines the user's permissions. The certificate cannot be revoked.
func (cp *ControlPlane) ConfigFor(user string, groups ...string) (*rest.Config, error) {
	pair, err := cp.ca.Client(user, groups...)
	if err != nil {
		return nil, err
	}
	return &rest.Config{
		Host: cp.url,
		TLSClientConfig: rest.TLSClientConfig{
			CAData:   cp.ca.Cert,
			CertData: pair.Cert,
			KeyData:  pair.Key,
		},
		QPS: -1,
	}, nil
}

// Authority returns the certificate and key of the control plane's CA.
func (cp *ControlPlane) Authority() pki.Pair { return cp.ca.Pair }

// ServiceAccountKubeconfig returns a kubeconfig with the token of a cluster-admin ServiceAccount in kube-system,
// which it creates if necessary. Unlike a client certificate, the token can be revoked, with DeleteServiceAccount.
func (cp *ControlPlane) ServiceAccountKubeconfig(ctx context.Context, name string) ([]byte, error) {
	cfg, err := cp.serviceAccountConfig(ctx, name)
	if err != nil {
		return nil, fmt.Errorf("creating a kubeconfig for ServiceAccount %s: %w", name, err)
	}
	return cp.Kubeconfig(cfg)
}

func (cp *ControlPlane) serviceAccountConfig(ctx context.Context, name string) (*rest.Config, error) {
	client, err := kubernetes.NewForConfig(cp.admin)
	if err != nil {
		return nil, err
	}
	accounts := client.CoreV1().ServiceAccounts(serviceAccountNamespace)
	_, err = accounts.Create(ctx, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Name: name}}, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return nil, err
	}
	_, err = client.RbacV1().ClusterRoleBindings().Create(ctx, &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: "harness-" + name},
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Name: name, Namespace: serviceAccountNamespace}},
	}, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return nil, err
	}
	token, err := accounts.CreateToken(ctx, name, &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: ptr.To[int64](24 * 60 * 60)},
	}, metav1.CreateOptions{})
	if err != nil {
		return nil, err
	}
	return &rest.Config{
		Host:            cp.admin.Host,
		TLSClientConfig: rest.TLSClientConfig{CAData: cp.ca.Cert},
		BearerToken:     token.Status.Token,
		QPS:             -1,
	}, nil
}

// DeleteServiceAccount deletes a ServiceAccount that ServiceAccountKubeconfig created. The API server rejects its
// tokens with 401 once its 10-second token cache expires. Open watches continue.
func (cp *ControlPlane) DeleteServiceAccount(ctx context.Context, name string) error {
	client, err := kubernetes.NewForConfig(cp.admin)
	if err != nil {
		return err
	}
	if err := client.CoreV1().ServiceAccounts(serviceAccountNamespace).Delete(ctx, name, metav1.DeleteOptions{}); err != nil {
		return fmt.Errorf("deleting ServiceAccount %s: %w", name, err)
	}
	return nil
}
