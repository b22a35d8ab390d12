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
	"regexp"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestUninstallNamesOnlyTheLossesSinceItsStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sm, machine := runningMachine(reachable, "busy")
		event := func(name, reason, message string) *corev1.Event {
			return &corev1.Event{
				ObjectMeta:     metav1.ObjectMeta{Namespace: sm.Namespace, Name: name},
				InvolvedObject: corev1.ObjectReference{UID: uidOf(sm)},
				Reason:         reason,
				Message:        message,
			}
		}
		yesterday := event("yesterday", v1alpha1.DrainTimedOutEvent, "Pod jobs/old remains")
		repeated := event("repeated", v1alpha1.DrainTimedOutEvent, "Pod jobs/render remains")
		w := newWorld(t, append(installation(), sm, machine, yesterday, repeated)...)
		w.management = interceptor.NewClient(w.management, interceptor.Funcs{
			Delete: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.DeleteOption) error {
				if o.GetUID() == uidOf(sm) {
					w.Expect(c.Patch(ctx, repeated, client.RawPatch(types.MergePatchType, []byte(`{"count": 2}`)))).To(Succeed())
					w.Expect(c.Create(ctx, event("volume", v1alpha1.VolumeDetachTimedOutReason, "Volume cache remains"))).To(Succeed())
					w.Expect(c.Create(ctx, event("db-volume", v1alpha1.VolumeDetachTimedOutReason, "Pod db and its volume remain"))).To(Succeed())
					w.Expect(c.Create(ctx, event("db-pod", v1alpha1.DrainTimedOutEvent, "Pod db and its volume remain"))).To(Succeed())
				}
				return c.Delete(ctx, o, options...)
			},
		})

		out, err := w.uninstall(Options{})
		w.Expect(err).NotTo(HaveOccurred())
		w.Expect(regexp.MustCompile(`Warning: ScheduledMachine \S*busy: .*`).FindAllString(out, -1)).To(ConsistOf(
			ContainSubstring("Pod jobs/render remains"), ContainSubstring("Volume cache remains"), ContainSubstring("Pod db and its volume remain")))
	})
}

func TestUninstallListsAgainInsteadOfWritingOutdatedObjects(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		objects := installation()
		for _, name := range []string{"a", "b", "c"} {
			objects = append(objects, deployment(name, 2), closed(name, name, `outside: {replicas: 0}`))
		}
		w := newWorld(t, objects...)
		w.runManager()

		// The manager reports the pause on each ScheduledPool and its pool.
		touch := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"labels": {"seen": "true"}}}`))
		w.management = interceptor.NewClient(w.management, interceptor.Funcs{
			Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
				err := c.Patch(ctx, o, patch, options...)
				if sp, isSchedule := o.(*v1alpha1.ScheduledPool); isSchedule {
					w.Expect(c.Patch(ctx, sp.DeepCopy(), touch)).To(Succeed())
					w.Expect(c.Patch(ctx, deployment(sp.Name, 0), touch)).To(Succeed())
				}
				return err
			},
		})

		w.Expect(w.run(Options{})).To(Succeed())
		w.Expect(w.conflicts).To(BeZero())
	})
}
