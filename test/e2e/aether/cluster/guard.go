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

package cluster

import (
	"context"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// maxLeaseAge is the longest time between Lease renewals of a running leader on a busy host. It is shorter than the
// Lease duration, so that a killed leader is not mistaken for a running one.
const maxLeaseAge = 5 * time.Second

// LeadingGuard returns the guard Pod that holds the leader election Lease, or nil if there is no leader.
func LeadingGuard(ctx context.Context, c client.Client) (*corev1.Pod, error) {
	lease := &coordinationv1.Lease{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: agent.GuardName}, lease); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	if lease.Spec.HolderIdentity == nil || lease.Spec.RenewTime == nil || time.Since(lease.Spec.RenewTime.Time) > maxLeaseAge {
		return nil, nil
	}
	name, _, _ := strings.Cut(*lease.Spec.HolderIdentity, "_")
	leader := &corev1.Pod{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: agent.Namespace, Name: name}, leader); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return leader, nil
}
