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

package scheduledmachine_test

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"pgregory.net/rapid"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

const (
	hook           = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/backup"
	declaredTaint  = "example.com/batch"
	invalidTimeout = "soon"
)

// sequenceCount is the number of sequences for each test. The build tag extended raises it.
var sequenceCount = 25

// TestSequences searches for a sequence of steps that breaks a guarantee. Pass -rapid.checks for more sequences,
// and -rapid.seed=0 for new ones.
func TestSequences(t *testing.T) { checkSequences(t, withControlPlane, nil) }

// In a Cluster without a control plane, the manager also drains a Machine that has a pre-drain hook.
func TestSequencesWithoutAControlPlane(t *testing.T) { checkSequences(t, withoutControlPlane, nil) }

func TestSequencesWithAPreDrainHook(t *testing.T) { checkSequences(t, withHook, nil) }

func TestSequencesWithTemplatesFromAPool(t *testing.T) { checkSequences(t, withControlPlane, gpuPool) }

func checkSequences(t *testing.T, kind clusterKind, templatesFrom *v1alpha1.PoolReference) {
	property.CheckSequences(t, sequenceCount, func(rt *rapid.T) {
		var stopped any // rapid ends a sequence with a panic, which must be raised again outside the synctest bubble.
		var stack []byte
		synctest.Test(t, func(*testing.T) {
			defer func() {
				if stopped = recover(); stopped != nil {
					stack = debug.Stack()
				}
			}()
			runSequence(rt, kind, templatesFrom)
		})
		switch stopped := stopped.(type) {
		case nil:
		case violation:
			rt.Logf("Sequence:\n%s", strings.Join(stopped.history, "\n"))
			rt.Fatalf("The guarantee %q is broken", stopped.guarantee)
		case error:
			rt.Logf("%s", stack)
			rt.Fatal(stopped)
		default:
			panic(stopped)
		}
	})
}

func runSequence(t *rapid.T, kind clusterKind, templatesFrom *v1alpha1.PoolReference) {
	spec := v1alpha1.ScheduledMachineSpec{
		Schedule: everyOtherHour("even"), GracefulShutdownTimeout: pick(t, "20m", "0s", "5m"), NodeDrainTimeout: pick(t, "5m", "1h", ""),
		ShutdownWhenIdle: pick(t, false, true), ShutdownNotice: pick(t, nil, []string{notice}), KillIfCommands: []string{"game"},
		NodeTaints: []v1alpha1.NodeTaint{{Key: declaredTaint, Effect: "NoSchedule"}}, TemplatesFrom: templatesFrom,
	}
	time.Sleep(30 * time.Minute)
	w := newWorldIn(kind, spec)
	w.log("create a ScheduledMachine with %s", must(json.Marshal(spec)))
	actions := map[string]func(*rapid.T){"": func(*rapid.T) {
		w.run(3 * time.Second)
		if time.Now().Second() < 3 { // Windows and overrides end at whole minutes. Give the manager time to react.
			w.run(3 * time.Second)
		}
		w.checkQuietState()
	}}
	// Each sequence leaves out some steps, so that the others are combined more often.
	for _, steps := range []map[string]func(*rapid.T){w.editSteps(), w.operatorSteps(), w.actorSteps(), w.faultSteps()} {
		for _, name := range slices.Sorted(maps.Keys(steps)) {
			if rapid.Bool().Draw(t, "use "+name) {
				actions[name] = steps[name]
			}
		}
	}
	actions["wait"] = func(t *rapid.T) {
		d := pick(t, time.Until(time.Now().Truncate(time.Hour).Add(time.Hour)), 15*time.Second, 4*time.Minute, 21*time.Minute)
		if !w.canAct() {
			d += pick(t, 0, time.Hour, 49*time.Hour)
		}
		w.log("wait for %s", d)
		w.run(d)
	}
	actions["wait again"] = actions["wait"]
	if w.followsPool {
		maps.Copy(actions, w.poolSteps())
	}
	t.Repeat(actions)
}

func pick[T any](t *rapid.T, values ...T) T { return rapid.SampledFrom(values).Draw(t, "value") }

func everyOtherHour(parity string) v1alpha1.Schedule {
	s := v1alpha1.Schedule{DaysOfWeek: []string{"mon-sun"}}
	for hour := slices.Index([]string{"even", "odd"}, parity); hour < 24; hour += 2 {
		s.HoursOfDay = append(s.HoursOfDay, strconv.Itoa(hour))
	}
	return s
}

// toggle switches a field between its zero value and another value, and returns the result.
func toggle[T any](field *T, other T) T {
	if !reflect.ValueOf(field).Elem().IsZero() {
		other = *new(T)
	}
	*field = other
	return other
}

func (w *world) editSteps() map[string]func(*rapid.T) {
	type spec = v1alpha1.ScheduledMachineSpec
	steps := map[string]func(*rapid.T){}
	for field, change := range map[string]func(*rapid.T, *spec) any{
		"schedule": func(t *rapid.T, s *spec) any {
			hours := pick(t, "even", "odd", "shared")
			if s.Schedule = (v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: "office"}}); hours != "shared" {
				s.Schedule = everyOtherHour(hours)
			}
			return hours + " hours"
		},
		"gracefulShutdownTimeout": func(t *rapid.T, s *spec) any {
			s.GracefulShutdownTimeout = pick(t, "0s", "5m", "20m", "90m")
			return s.GracefulShutdownTimeout
		},
		"nodeDrainTimeout": func(t *rapid.T, s *spec) any {
			s.NodeDrainTimeout = pick(t, "5m", "1h", "")
			return s.NodeDrainTimeout
		},
		"schedule.enabled":        func(_ *rapid.T, s *spec) any { return toggle(&s.Schedule.Enabled, ptr.To(false)) },
		"nodeVolumeDetachTimeout": func(_ *rapid.T, s *spec) any { return toggle(&s.NodeVolumeDetachTimeout, invalidTimeout) },
		"shutdownWhenIdle":        func(_ *rapid.T, s *spec) any { return toggle(&s.ShutdownWhenIdle, true) },
		"shutdownNotice":          func(_ *rapid.T, s *spec) any { return toggle(&s.ShutdownNotice, []string{notice}) },
		"killSwitch":              func(_ *rapid.T, s *spec) any { return toggle(&s.KillSwitch, true) },
		"killIfCommands":          func(_ *rapid.T, s *spec) any { return toggle(&s.KillIfCommands, []string{"game"}) },
		"nodeTaints": func(_ *rapid.T, s *spec) any {
			return toggle(&s.NodeTaints, []v1alpha1.NodeTaint{{Key: declaredTaint, Effect: "NoSchedule"}})
		},
		"machineTemplate": func(_ *rapid.T, s *spec) any {
			return toggle(&s.MachineTemplate, &v1alpha1.MachineTemplate{Annotations: map[string]string{hook: ""}})
		},
	} {
		steps["edit "+field] = func(t *rapid.T) {
			edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
				w.log("set %s to %s", field, must(json.Marshal(change(t, &sm.Spec))))
			})
		}
	}
	return steps
}

func (w *world) operatorSteps() map[string]func(*rapid.T) {
	togglePause := func(kind string, o *metav1.ObjectMeta) {
		paused := !metav1.HasAnnotation(*o, clusterv1.PausedAnnotation)
		if delete(o.Annotations, clusterv1.PausedAnnotation); paused {
			metav1.SetMetaDataAnnotation(o, clusterv1.PausedAnnotation, "")
		}
		w.log("the %s is paused: %t", kind, paused)
	}
	return map[string]func(*rapid.T){
		"SharedSchedule": func(t *rapid.T) {
			hours := pick(t, "even", "odd", "deleted")
			w.log("the hours of the SharedSchedule are %s", hours)
			if w.management.remove("SharedSchedule"); hours != "deleted" {
				w.management.put(&v1alpha1.SharedSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: worker.Namespace, Name: "office"}, Spec: everyOtherHour(hours)})
			}
		},
		"override": func(t *rapid.T) {
			o := &v1alpha1.ScheduleOverride{ObjectMeta: metav1.ObjectMeta{Namespace: worker.Namespace, Name: "worker.scheduledmachine"}}
			o.Spec.State = pick(t, v1alpha1.OverrideStarted, v1alpha1.OverrideStopped, v1alpha1.OverrideReclaimed)
			o.Spec.Until.Time = time.Now().Truncate(time.Minute).Add(pick(t, 10*time.Minute, 100*time.Minute))
			w.log("override the schedule: %s until %s", o.Spec.State, o.Spec.Until.UTC().Format("15:04"))
			w.management.remove("ScheduleOverride")
			w.management.put(o)
		},
		"resume": func(*rapid.T) {
			w.log("delete the override")
			w.management.remove("ScheduleOverride")
		},
		"book": func(t *rapid.T) {
			w.book(bookingNames[0], worker.Name, pick(t, 0, 20*time.Minute), pick(t, 10*time.Minute, 100*time.Minute))
			if pick(t, true, false) {
				w.book(bookingNames[1], pick(t, "neighbor", worker.Name), pick(t, 0, 20*time.Minute), pick(t, 100*time.Minute, 10*time.Minute))
			}
		},
		"cancel": func(t *rapid.T) {
			name := pick(t, bookingNames...)
			w.log("delete %s", name)
			w.management.remove(name)
		},
		"reclaim": func(*rapid.T) {
			w.log("the Node requests a reclaim")
			edit(w.workload, func(n *corev1.Node) {
				metav1.SetMetaDataAnnotation(&n.ObjectMeta, "5spot.finos.org/reclaim-requested", "true")
			})
		},
		"pause the Cluster": func(*rapid.T) {
			edit(w.management, func(c *clusterv1.Cluster) {
				w.log("the Cluster is paused: %t", toggle(&c.Spec.Paused, ptr.To(true)) != nil)
			})
		},
		"pause the ScheduledMachine": func(*rapid.T) {
			edit(w.management, func(sm *v1alpha1.ScheduledMachine) { togglePause("ScheduledMachine", &sm.ObjectMeta) })
		},
		"kubectl 5spot pause": func(*rapid.T) { w.toggleCommandPause() },
		"pause the Machine": func(*rapid.T) {
			edit(w.management, func(m *clusterv1.Machine) { togglePause("Machine", &m.ObjectMeta) })
		},
		"start or finish a Pod": func(*rapid.T) {
			if get[corev1.Pod](w.workload) == nil {
				w.startPod()
			} else {
				w.workload.remove("Pod")
			}
			w.log("a Pod runs on the Node: %t", get[corev1.Pod](w.workload) != nil)
		},
		"restore": func(t *rapid.T) {
			kinds := managementKinds[:len(managementKinds)-1]
			if w.followsPool {
				kinds = slices.Concat(kinds, poolKinds)
			}
			order := rapid.Permutation(kinds).Draw(t, "order")
			age := pick(t, 0, time.Hour, 26*time.Hour)
			w.disconnected = pick(t, false, true)
			w.log("export everything, and after %s restore %v and then the Cluster; Cluster API is disconnected: %t", age, order, w.disconnected)
			if w.hasHostObject() && pick(t, false, true) {
				w.loseMachine(pick(t, false, true))
			}
			w.restore(append(order, "Cluster"), age)
		},
	}
}

// actorSteps returns the steps of actors that are unaware of the schedule: the kubelet, an administrator and a GitOps
// tool.
func (w *world) actorSteps() map[string]func(*rapid.T) {
	return map[string]func(*rapid.T){
		"change the Node's health": func(t *rapid.T) {
			ready := pick(t, corev1.ConditionTrue, corev1.ConditionFalse)
			w.log("the Node reports Ready=%s", ready)
			edit(w.workload, func(n *corev1.Node) { n.Status.Conditions[0].Status = ready })
		},
		"cordon or uncordon the Node": func(*rapid.T) {
			if w.node() != nil && !w.hasDrainCordon() {
				edit(w.workload, func(n *corev1.Node) {
					w.log("an administrator cordons the Node: %t", toggle(&n.Spec.Unschedulable, true))
				})
			}
		},
		"attach or detach a volume": func(*rapid.T) {
			w.toggleVolume()
		},
		"edit the declared taint": func(*rapid.T) {
			if w.node() == nil || !w.hasTaint(declaredTaint) {
				return
			}
			w.log("an administrator changes the value of the declared taint")
			w.editedNode = w.node().UID
			w.pausedNode = nil
			edit(w.workload, func(n *corev1.Node) {
				n.Spec.Taints[slices.IndexFunc(n.Spec.Taints, func(t corev1.Taint) bool { return t.Key == declaredTaint })] = editedTaint
			})
		},
		"replace the ScheduledMachine": func(*rapid.T) {
			w.log("a GitOps tool replaces the ScheduledMachine")
			edit(w.management, func(sm *v1alpha1.ScheduledMachine) {
				sm.Labels = nil
				sm.Annotations = nil
				sm.Finalizers = nil
			})
		},
	}
}

func (w *world) faultSteps() map[string]func(*rapid.T) {
	steps := map[string]func(*rapid.T){
		"restart": func(t *rapid.T) {
			staysDown := !w.managerDown && pick(t, false, true)
			w.log("restart the manager; it stays down: %t", staysDown)
			w.startManager()
			w.managerDown = staysDown
		},
		"freeze": func(t *rapid.T) {
			if w.managerDown {
				return
			}
			d := pick(t, 10*time.Minute, time.Hour)
			w.log("freeze the manager for %s, and take the next step before it continues", d)
			w.freeze()
			w.run(d)
			if w.wish() == shouldStop && !w.isPaused() { // The manager's cache will show this wish before the next step.
				w.stopSeen = cmp.Or(w.stopSeen, time.Now())
				w.leavingSeen = cmp.Or(w.leavingSeen, time.Now())
			}
			operator := w.operatorSteps()
			pick(t, operator["override"], operator["resume"], operator["SharedSchedule"], w.editSteps()["edit schedule"])(t)
			w.thaw()
		},
		"fail a write": func(t *rapid.T) { w.writesUntilFailure = pick(t, 1, 2, 3, 4) },
		"serve a stale read": func(t *rapid.T) {
			kind := pick(t, "Machine", "ScheduledMachine", "ScheduleOverride", "SharedSchedule")
			w.log("the manager's cache will show the next change of the %s late", kind)
			clear(w.stale)
			w.stale[kind] = w.management.objects[kind]
		},
	}
	for name, fault := range map[string]*bool{
		"a webhook rejects Machine deletions": &w.rejectsDeletions, "the workload cluster refuses to list Pods": &w.refusesPodList, "new hosts fail to start": &w.hostsFail,
		"Cluster API is disconnected": &w.disconnected, "a budget blocks the drain": &w.budgetBlocks,
	} {
		steps[name] = func(*rapid.T) {
			w.log("%s: %t", name, toggle(fault, true))
			if !*fault {
				w.run(time.Minute) // The end of a fault triggers no watch event, so the manager must retry by itself.
			}
		}
	}
	return steps
}
