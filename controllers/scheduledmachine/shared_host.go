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

package scheduledmachine

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/keymutex"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/providers"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/availability"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
)

// hostPollInterval is how often a busy host is checked. Its user can be in a namespace that is not watched.
const hostPollInterval = 10 * time.Second

// hostLocks serializes the workers that create objects for the same host.
var hostLocks = keymutex.NewHashed(256)

// createIfHostIsFree calls createNext, unless another Machine has the fixed host or the host was reclaimed. The
// cleanup of one Machine would otherwise reset the host under the other.
//
// The infrastructure object is the claim on the host, so a claim survives a restart. Claims are read from the API
// server and created under one lock, so a stale cache cannot admit two.
func (r *Reconciler) createIfHostIsFree(ctx context.Context, o observed) (_ observed, err error) {
	if host := o.sources.Infrastructure.FixedHost(); host != "" {
		hostLocks.LockKey(host)
		defer func() { _ = hostLocks.UnlockKey(host) }() // Unlocking never fails.
		// A reclaim is recorded before its claim ends, so it must be read second.
		for _, describe := range []func(context.Context, observed, string) (string, error){r.describeHostUser, r.describeHostReclaim} {
			if o.hostBusy, err = describe(ctx, o, host); err != nil || o.hostBusy != "" {
				return o, err
			}
		}
	}
	return r.createNext(ctx, o)
}

// describeHostUser returns a message if another infrastructure object has the host.
func (r *Reconciler) describeHostUser(ctx context.Context, o observed, host string) (string, error) {
	users, err := r.objects().HostUsers(ctx, o.sources.Infrastructure, o.sm.Namespace)
	if err == nil && len(users) == 0 && !o.isMissing(o.sources.Bootstrap) { // The next step claims the host.
		users, err = r.objects().EditedHostUsers(ctx, o.sources.Infrastructure, o.sm.Namespace)
	}
	if err != nil {
		return "", err
	}
	for _, user := range users {
		key := client.ObjectKeyFromObject(user)
		if key == client.ObjectKeyFromObject(o.sm) {
			continue
		}
		// Two claims can exist after a restore, or after a request that timed out. The first Machine then decides.
		if o.children.Infrastructure != nil && metav1.GetControllerOf(user) == nil && !isDeleting(user) {
			if err := r.APIReader.Get(ctx, key, &clusterv1.Machine{}); apierrors.IsNotFound(err) {
				continue
			}
		}
		if key.Namespace != o.sm.Namespace {
			return fmt.Sprintf("Waiting for host %s, which a Machine in another namespace uses", host), nil
		}
		return fmt.Sprintf("Waiting for host %s, which %s %s uses", host, user.GetKind(), key.Name), nil
	}
	return "", nil
}

// describeHostReclaim returns a message if the host was reclaimed from another ScheduledMachine. If an override
// records no host, for example because a user created it, it applies to the host in the spec.
func (r *Reconciler) describeHostReclaim(ctx context.Context, o observed, host string) (string, error) {
	overrides := &v1alpha1.ScheduleOverrideList{}
	if err := r.Client.List(ctx, overrides, client.UnsafeDisableDeepCopy); availability.Ignore(err) != nil {
		return "", fmt.Errorf("checking whether host %s was reclaimed: %w", host, err)
	}
	for i := range overrides.Items {
		override, other := &overrides.Items[i], &v1alpha1.ScheduledMachine{}
		name, found := strings.CutSuffix(override.Name, v1alpha1.ScheduledMachineOverrideSuffix)
		if !found || !schedule.Reclaimed(override, o.now) {
			continue
		}
		switch err := r.Client.Get(ctx, client.ObjectKey{Namespace: override.Namespace, Name: name}, other); {
		case apierrors.IsNotFound(err):
		case err != nil:
			return "", fmt.Errorf("checking whether host %s was reclaimed: %w", host, err)
		case cmp.Or(override.Annotations[v1alpha1.ReclaimedHostAnnotation], providers.Sources(other.Spec).Infrastructure.FixedHost()) != host:
		case other.Namespace != o.sm.Namespace:
			return fmt.Sprintf("Waiting for host %s, which was reclaimed from a ScheduledMachine in another namespace", host), nil
		default:
			return fmt.Sprintf("Waiting for host %s, which was reclaimed. When its owner no longer needs it, run `kubectl 5spot resume %s -n %s`", host, name, other.Namespace), nil
		}
	}
	return "", nil
}

// createOrWaitForHost returns the step for an object that is due.
func (o observed) createOrWaitForHost() step {
	if o.hostBusy == "" {
		return step{action: actionCreate}
	}
	next := waitFor(v1alpha1.WaitingForPreviousReason, "%s", o.hostBusy)
	next.requeueAt = o.now.Add(hostPollInterval)
	return next
}
