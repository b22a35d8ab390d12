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

package kinds

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// NewClient returns a client of the management cluster that needs no discovery for the kinds that commands usually read
// and write. If the cluster lacks such a kind, a request still returns an error that [meta.IsNoMatchError] recognizes.
// Its RESTMapper, however, confirms the kind only if the caller specifies no version.
func NewClient(cfg *rest.Config) (client.Client, error) {
	cfg = rest.CopyConfig(cfg)
	cfg.UserAgent = rest.DefaultKubernetesUserAgent() // The API server derives the name of the field manager from it.
	httpClient, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return nil, err
	}
	discovery, err := apiutil.NewDynamicRESTMapper(cfg, httpClient)
	if err != nil {
		return nil, err
	}

	m := &mapper{RESTMapper: discovery, known: knownKinds()}
	c, err := client.New(cfg, client.Options{Scheme: NewScheme(), HTTPClient: httpClient, Mapper: m})
	if err != nil {
		return nil, err
	}
	return optimisticClient{Client: c, mapper: m}, nil
}

func knownKinds() meta.RESTMapper {
	namespaced := append(slices.Concat(Schedules, Groups),
		ScheduleOverride, Booking, NodeGate, AetherAddon, AetherInstallation,
		Machine, MachineDrainRule, clusterv1.GroupVersion.WithKind("MachineSet"),
		appsv1.SchemeGroupVersion.WithKind("Deployment"),
		coordinationv1.SchemeGroupVersion.WithKind("Lease"),
		corev1.SchemeGroupVersion.WithKind("Secret"),
	)

	known := meta.NewDefaultRESTMapper(nil)
	for _, kind := range namespaced {
		known.Add(kind, meta.RESTScopeNamespace)
	}
	known.Add(authenticationv1.SchemeGroupVersion.WithKind("SelfSubjectReview"), meta.RESTScopeRoot)
	return known
}

// mapper uses the discovery only for kinds and versions that are not known at compile time.
type mapper struct {
	meta.RESTMapper
	known meta.RESTMapper
	// discovering makes concurrent callers share the first discovery. Otherwise each would send a request of its own.
	discovering sync.Mutex
}

// RESTMapping implements [meta.RESTMapper].
func (m *mapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	if mapping, err := m.known.RESTMapping(kind, versions...); err == nil {
		return mapping, nil
	}
	return m.discover(kind, versions...)
}

func (m *mapper) discover(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	m.discovering.Lock()
	defer m.discovering.Unlock()
	return m.RESTMapper.RESTMapping(kind, versions...)
}

// optimisticClient sends a request first, and checks that the cluster serves its kind only after a failure.
type optimisticClient struct {
	client.Client
	mapper *mapper
}

// Get implements [client.Reader].
func (c optimisticClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	return c.orMissingKind(o, c.Client.Get(ctx, key, o, options...))
}

// List implements [client.Reader].
func (c optimisticClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	return c.orMissingKind(list, c.Client.List(ctx, list, options...))
}

// Create implements [client.Writer]. The other writes need no check, because a read of their object precedes them.
func (c optimisticClient) Create(ctx context.Context, o client.Object, options ...client.CreateOption) error {
	return c.orMissingKind(o, c.Client.Create(ctx, o, options...))
}

// orMissingKind returns the error of the discovery if the cluster does not serve the kind of a request, or else err.
func (c optimisticClient) orMissingKind(o runtime.Object, err error) error {
	if !mayLackKind(err) {
		return err
	}

	kind, _ := c.GroupVersionKindFor(o) // The request would have failed without it.
	if meta.IsListType(o) {
		kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	}

	_, discoveryErr := c.mapper.discover(kind.GroupKind(), kind.Version)
	if meta.IsNoMatchError(discoveryErr) {
		return discoveryErr
	}
	return err
}

// mayLackKind reports whether an API server can return an error for a kind that it does not serve. It checks
// permissions first, so it can also deny the request.
func mayLackKind(err error) bool {
	var response apierrors.APIStatus
	if !errors.As(err, &response) {
		return false
	}

	details := response.Status().Details
	namesObject := details != nil && details.Name != "" && !apierrors.IsUnexpectedServerError(err)
	return apierrors.IsForbidden(err) || (apierrors.IsNotFound(err) && !namesObject)
}
