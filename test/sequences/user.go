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

package sequences

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/retry"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/pause"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables"
)

// User performs actions through a client, in the same way on the model and on a real API server.
type User struct {
	Client client.Client
	// Pool is the name of the MachineDeployment and of the SharedSchedule.
	Namespace, Cluster, Pool string
}

func (u User) named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: u.Namespace, Name: name}
}

func (u User) scheduledPool(slot int) *v1alpha1.ScheduledPool {
	return &v1alpha1.ScheduledPool{ObjectMeta: u.named(u.Pool + "-" + "abc"[slot:slot+1])}
}

// put creates or updates an object.
func (u User) put(ctx context.Context, o client.Object, change func()) error {
	return retry.OnConflict(retry.DefaultBackoff, func() error {
		err := u.Client.Get(ctx, client.ObjectKeyFromObject(o), o)
		if client.IgnoreNotFound(err) != nil {
			return err
		}
		if change(); err != nil {
			return u.Client.Create(ctx, o)
		}
		return u.Client.Update(ctx, o)
	})
}

func (u User) remove(ctx context.Context, o client.Object) error {
	return client.IgnoreNotFound(u.Client.Delete(ctx, o))
}

// Perform writes the objects that an action changes.
func (u User) Perform(ctx context.Context, before Setup, a Action) (err error) {
	for slot := range variableSlot {
		if a.event == restore {
			err = errors.Join(err, u.remove(ctx, u.scheduledPool(slot)))
		}
		if a.event == restore || a.schedules[slot] != before.schedules[slot] || a.paused[slot] != before.paused[slot] {
			err = errors.Join(err, u.writeSchedule(ctx, a.Setup, slot))
		}
		if a.schedules[slot].exists() && (a.event == restore || a.overrides[slot] != before.overrides[slot]) {
			err = errors.Join(err, u.writeOverride(ctx, a.Setup, slot))
		}
	}
	err = errors.Join(err, u.writeBookings(ctx, before, a))
	switch shared := (&v1alpha1.SharedSchedule{ObjectMeta: u.named(u.Pool)}); a.sharedHours {
	case before.sharedHours:
	case hours{}:
		err = errors.Join(err, u.remove(ctx, shared))
	default:
		err = errors.Join(err, u.put(ctx, shared, func() { shared.Spec = spec{hours: a.sharedHours}.schedule("") }))
	}
	if a.clusterPaused != before.clusterPaused || a.schedules[variableSlot] != before.schedules[variableSlot] {
		err = errors.Join(err, u.writeCluster(ctx, a.Setup))
	}
	if a.scale.Set || a.maximum.Set {
		md := &clusterv1.MachineDeployment{ObjectMeta: u.named(u.Pool)}
		err = errors.Join(err, u.put(ctx, md, func() {
			if a.scale.Set {
				md.Spec.Replicas = new(a.scale.Min)
			} else if md.Annotations[clusterv1.AutoscalerMaxSizeAnnotation] != "" {
				md.Annotations[clusterv1.AutoscalerMaxSizeAnnotation] = a.maximum.String()
			}
		}))
	}
	return err
}

func (u User) writeSchedule(ctx context.Context, setup Setup, slot int) error {
	s, sp := setup.schedules[slot], u.scheduledPool(slot)
	if !s.exists() {
		return u.remove(ctx, sp)
	}
	return u.put(ctx, sp, func() {
		sp.Annotations, sp.Spec = nil, v1alpha1.ScheduledPoolSpec{
			ClusterName: u.Cluster, MachineDeployment: u.Pool, Schedule: s.schedule(u.Pool), Outside: s.outside.poolSize(),
			ShutdownWhenIdle: s.whenIdle, TakeOver: setup.takeOver,
		}
		if s.inside.Set {
			sp.Spec.Inside = new(s.inside.poolSize())
		}
		if s.drain > 0 {
			sp.Spec.NodeDrainTimeout = s.drain.String()
		}
		if s.notice > 0 {
			sp.Spec.ShutdownNotice = []string{s.notice.String()}
		}
		if s.grace > 0 {
			sp.Spec.GracefulShutdownTimeout = s.grace.String()
		}
		if setup.paused[slot] {
			sp.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
		}
		if setup.paused[slot] && setup.byCommand[slot] {
			pause.Set(sp, pause.Record{By: "anna"})
		}
	})
}

func (u User) writeOverride(ctx context.Context, setup Setup, slot int) error {
	sp := u.scheduledPool(slot)
	o := &v1alpha1.ScheduleOverride{ObjectMeta: u.named(sp.Name + v1alpha1.ScheduledPoolOverrideSuffix)}
	if !setup.isOverridden(slot) {
		return u.remove(ctx, o)
	}
	if err := u.Client.Get(ctx, client.ObjectKeyFromObject(sp), sp); err != nil {
		return err
	}
	return u.put(ctx, o, func() {
		o.OwnerReferences = []metav1.OwnerReference{{APIVersion: v1alpha1.GroupVersion.String(), Kind: "ScheduledPool", Name: sp.Name, UID: sp.UID}}
		o.Spec = v1alpha1.ScheduleOverrideSpec{State: v1alpha1.OverrideStopped, Until: metav1.NewTime(setup.overrides[slot].until), By: "anna"}
		if setup.overrides[slot].started {
			o.Spec.State = v1alpha1.OverrideStarted
		}
	})
}

func (u User) writeCluster(ctx context.Context, setup Setup) error {
	cluster := &clusterv1.Cluster{ObjectMeta: u.named(u.Cluster)}
	var values []clusterv1.ClusterVariable
	if s := setup.schedules[variableSlot]; s.exists() {
		raw, err := json.Marshal(variables.PoolSchedule{Schedule: s.schedule(""), Replicas: variables.Replicas{Inside: &s.inside.Min, Outside: &s.outside.Min}})
		if err != nil {
			return err
		}
		values = []clusterv1.ClusterVariable{{Name: variables.Schedule, Value: apiextensionsv1.JSON{Raw: raw}}}
	}
	return u.put(ctx, cluster, func() { cluster.Spec.Paused, cluster.Spec.Topology.Variables = new(setup.clusterPaused), values })
}

func (s spec) schedule(sharedName string) v1alpha1.Schedule {
	if s.shared {
		return v1alpha1.Schedule{Enabled: new(!s.disabled), Ref: &v1alpha1.ScheduleReference{Name: sharedName}}
	}
	window := v1alpha1.Window{Days: []string{"mon-sun"}, Start: fmt.Sprintf("%02d:00", s.hours.from), End: fmt.Sprintf("%02d:00", s.hours.to)}
	return v1alpha1.Schedule{Enabled: new(!s.disabled), Windows: []v1alpha1.Window{window}}
}

func (s Size) poolSize() v1alpha1.PoolSize {
	switch {
	case !s.Set:
		return v1alpha1.PoolSize{}
	case s.Bounds:
		return v1alpha1.PoolSize{Min: &s.Min, Max: &s.Max}
	}
	return v1alpha1.PoolSize{Replicas: &s.Min}
}

// Annotations returns the autoscaler annotations for the bounds, or none for an omitted size.
func (s Size) Annotations() map[string]string {
	if !s.Set {
		return map[string]string{}
	}
	return map[string]string{clusterv1.AutoscalerMinSizeAnnotation: fmt.Sprint(s.Min), clusterv1.AutoscalerMaxSizeAnnotation: fmt.Sprint(s.Max)}
}
