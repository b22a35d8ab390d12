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

package overview

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/view/diagnosis"
)

// managerNamespace is the namespace of a default installation.
const managerNamespace = "caap5spot-system"

var (
	leaseKey      = client.ObjectKey{Namespace: managerNamespace, Name: "controller-leader-election-caap5spot"}
	deploymentKey = client.ObjectKey{Namespace: managerNamespace, Name: "caap5spot-controller-manager"}
)

const stoppedManager = "A manager is not running, so its schedules are not applied: "

// Manager holds the objects that show whether a manager runs. It is empty as far as the user may not read them.
type Manager struct {
	leases []coordinationv1.Lease
	// deployment is read only if there is no Lease.
	deployment *appsv1.Deployment
}

// ReadManager reads the objects for [Report.CheckManager]. c must not answer from lists.
func ReadManager(ctx context.Context, c client.Reader) Manager {
	leases, err := readLeases(ctx, c)
	if err != nil || len(leases) > 0 {
		return Manager{leases: leases}
	}
	deployment, _ := object.Find[appsv1.Deployment](ctx, c, deploymentKey)
	return Manager{deployment: deployment}
}

// CheckManager makes the report unhealthy if the leader election Lease has expired or is missing.
func (r *Report) CheckManager(m Manager) {
	r.Manager = r.describeManager(m)
	r.Healthy = r.Healthy && r.Manager == ""
}

func (r *Report) describeManager(m Manager) string {
	for _, lease := range m.leases {
		renewed := ptr.Deref(lease.Spec.RenewTime, metav1.MicroTime(lease.CreationTimestamp)).Time
		duration := time.Duration(ptr.Deref(lease.Spec.LeaseDurationSeconds, 0)) * time.Second
		if r.At.Sub(renewed) > duration+diagnosis.Allowance {
			return fmt.Sprintf("%sLease %s was last renewed at %s. Check the Pods in that namespace, or delete the Lease if no manager uses it",
				stoppedManager, client.ObjectKeyFromObject(&lease), timezone.Format(renewed.In(r.Zone())))
		}
	}

	if m.deployment != nil && r.expectsLease(m.deployment) {
		return fmt.Sprintf("%sLease %s does not exist. Check the Pods of Deployment %s", stoppedManager, leaseKey, deploymentKey)
	}
	return ""
}

// readLeases returns the Leases of the managers in all namespaces, or else in the default one.
func readLeases(ctx context.Context, c client.Reader) ([]coordinationv1.Lease, error) {
	list := &coordinationv1.LeaseList{}
	err := c.List(ctx, list, client.MatchingFields{"metadata.name": leaseKey.Name})
	if !apierrors.IsForbidden(err) {
		return list.Items, err
	}
	var lease coordinationv1.Lease
	if err := c.Get(ctx, leaseKey, &lease); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return []coordinationv1.Lease{lease}, nil
}

// expectsLease reports whether a manager with leader election has had time to start. A program that embeds the
// controllers has another Lease, or none.
func (r *Report) expectsLease(deployment *appsv1.Deployment) bool {
	usesElection := func(c corev1.Container) bool { return slices.Contains(c.Args, "--leader-elect") }
	elects := slices.ContainsFunc(deployment.Spec.Template.Spec.Containers, usesElection)
	// Without a status, nothing runs Deployments in this cluster, and the manager runs outside it.
	isManaged := deployment.Status.ObservedGeneration > 0
	return elects && isManaged && r.At.Sub(deployment.CreationTimestamp.Time) > diagnosis.Allowance
}
