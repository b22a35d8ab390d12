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

package live

import (
	"context"
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/overview"
)

// Get reads one object from the management cluster. If the object does not exist, the error explains how to find it.
func (r Reader) Get(ctx context.Context, kind schema.GroupVersionKind, key client.ObjectKey) (client.Object, error) {
	empty, err := r.management.Scheme().New(kind)
	if err != nil {
		return nil, err
	}

	o := empty.(client.Object)
	switch err := r.management.Get(ctx, key, o); {
	case apierrors.IsNotFound(err):
		return nil, NotFound(kind.Kind, key)
	case err != nil:
		return nil, wrapReadError(kind.Kind+" "+key.Name, err)
	}
	return o, nil
}

// NotFoundError is the message about an object that the user named but that does not exist.
type NotFoundError string

func (e NotFoundError) Error() string { return string(e) }

// NotFound returns the [NotFoundError] for an object of a known kind.
func NotFound(kind string, key client.ObjectKey) error {
	return NotFoundError(fmt.Sprintf("there is no %s %s in namespace %s: list them with `kubectl get %ss --all-namespaces`, or select another namespace with -n",
		kind, key.Name, key.Namespace, strings.ToLower(kind)))
}

// List reads the objects of a kind from the management cluster. An empty namespace means all namespaces.
func (r Reader) List(ctx context.Context, kind schema.GroupVersionKind, namespace string, selector labels.Selector) ([]client.Object, error) {
	objects, err := listing.Objects(ctx, r.management, kind, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector})
	return objects, wrapReadError(kind.Kind+"s", err)
}

// Overview reads the state of the fleet.
func (r Reader) Overview(ctx context.Context, options overview.Options) (*overview.Report, error) {
	return r.OverviewFor(ctx, "", options)
}

// OverviewFor is like [Reader.Overview] for a caller that uses only the row of the ScheduledMachine named host. If that
// exists, the rest of the fleet is not read.
func (r Reader) OverviewFor(ctx context.Context, host string, options overview.Options) (*overview.Report, error) {
	if options.CheckManager {
		go r.readManager(ctx)
	}

	var fleet client.Reader = r.management
	if sm := r.findHost(ctx, host); sm != nil {
		fleet = fleetOfHost{Client: r.snapshot.lists, host: sm}
	}

	report, err := overview.Read(ctx, pool.Indexed(fleet), options)
	if err != nil {
		return nil, wrapReadError("the fleet", err)
	}
	if options.CheckManager {
		report.CheckManager(r.readManager(ctx))
	}
	return report, nil
}

func (r Reader) readManager(ctx context.Context) overview.Manager {
	manager, _ := r.snapshot.manager.Get(struct{}{}, func() (overview.Manager, error) { return overview.ReadManager(ctx, r.direct), nil })
	return manager
}

// ManagerProblem describes a manager that is known to be down, or returns "".
func (r Reader) ManagerProblem(ctx context.Context, now time.Time) string {
	report := overview.Report{At: now}
	report.CheckManager(overview.ReadManager(ctx, r.direct))
	return report.Manager
}
