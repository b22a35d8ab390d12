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

package closing

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/handover"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/machine/shutdown"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

// resident describes a Pod of a night.
type resident struct {
	name string
	// isProtected is true if a disruption budget refuses its eviction.
	isProtected, hasVolume bool
	// stopsIn is the time that the Pod needs after its eviction or deletion. It defaults to 5 seconds.
	stopsIn time.Duration
	// finishesAt is the time at which the Pod ends by itself, or zero.
	finishesAt time.Duration
	change     func(*corev1.Pod)
}

func ofAJob(p *corev1.Pod)    { p.Spec.RestartPolicy = corev1.RestartPolicyNever }
func isAwaited(p *corev1.Pod) { p.Labels[clusterv1.PodDrainLabel] = "wait-completed" }

// night runs one whole drain in simulated time. All times count from its start. The Pod osd is drained last.
type night struct {
	*fixture
	g         Gomega
	server    client.WithWatch
	residents []resident
	started   time.Time
	// deletionErr is the result of each deletion.
	deletionErr error
	// writeStatus, if set, replaces each write to the status of a Pod.
	writeStatus func(context.Context) error

	mu sync.Mutex
	// signals holds the time at which each Pod was evicted or deleted.
	signals map[string]time.Duration
}

func newNight(t *testing.T, residents ...resident) *night {
	n := &night{fixture: newFixture(), g: NewWithT(t), residents: residents, started: time.Now(), signals: map[string]time.Duration{}}
	shutdown.Drain{Started: n.started}.SetOn(&n.machine.ObjectMeta)
	objects := []client.Object{ruleThatDrainsLast("osd"), daemonPod()}
	for _, one := range residents {
		p := identifiedPod(one.name)
		p.Finalizers = []string{"example.com/kubelet"}
		if one.change != nil {
			one.change(p)
		}
		objects = append(objects, p)
		if one.hasVolume {
			n.node.Status.VolumesAttached = []corev1.AttachedVolume{{Name: "data"}}
		}
	}

	n.server = n.drainer(objects...).Client.(client.WithWatch)
	return n
}

// newManager returns a Drainer that remembers nothing.
func (n *night) newManager() *Drainer {
	remote := interceptor.NewClient(n.server, interceptor.Funcs{
		Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
			return nil, errForbidden
		},
		SubResourceCreate: func(ctx context.Context, _ client.Client, _ string, p, _ client.Object, _ ...client.SubResourceCreateOption) error {
			if slices.ContainsFunc(n.residents, func(one resident) bool { return one.name == p.GetName() && one.isProtected }) {
				return apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
			}
			return n.signal(ctx, p)
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, name string, p client.Object, patch client.Patch, _ ...client.SubResourcePatchOption) error {
			n.g.Expect(patch.Data(p)).To(ContainSubstring(`"uid":"%s"`, p.GetUID()))
			if n.writeStatus != nil {
				return n.writeStatus(ctx)
			}
			return c.SubResource(name).Patch(ctx, p, patch)
		},
		Delete: func(ctx context.Context, _ client.WithWatch, p client.Object, options ...client.DeleteOption) error {
			n.g.Expect((&client.DeleteOptions{}).ApplyOptions(options)).To(And(
				HaveField("GracePeriodSeconds", BeNil()), HaveField("Preconditions.UID", HaveValue(Equal(p.GetUID())))))
			if n.deletionErr != nil {
				return n.deletionErr
			}
			return n.signal(ctx, p)
		},
	})
	nodes := workloadtest.Connect(&workload.Nodes{}, client.ObjectKeyFromObject(n.cluster), remote)
	return &Drainer{ClusterAPI: handover.ClusterAPI{Client: n.server, APIReader: n.server}, Nodes: nodes}
}

func (n *night) signal(ctx context.Context, p client.Object) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.signals[p.GetName()] = time.Since(n.started)
	return n.server.Delete(ctx, pod(p.GetName()))
}

// runKubelet removes the Pods that have stopped, and detaches their volume.
func (n *night) runKubelet(ctx context.Context) {
	now := time.Since(n.started)
	for _, one := range n.residents {
		signal, isStopping := n.signals[one.name]
		hasStopped := isStopping && now >= signal+cmp.Or(one.stopsIn, 5*time.Second)
		hasFinished := one.finishesAt > 0 && now >= one.finishesAt
		p := pod(one.name)
		if !hasStopped && !hasFinished || n.server.Get(ctx, client.ObjectKeyFromObject(p), p) != nil {
			continue
		}

		p.Finalizers = nil
		n.g.Expect(errors.Join(n.server.Update(ctx, p), client.IgnoreNotFound(n.server.Delete(ctx, p)))).To(Succeed())
		if one.hasVolume {
			n.node.Status.VolumesAttached = nil
			n.g.Expect(n.server.Status().Update(ctx, n.node)).To(Succeed())
		}
	}
}

// attempt stores the progress of one attempt, as the owner of the Machine does.
func (n *night) attempt(ctx context.Context, d *Drainer, timeouts shutdown.Timeouts) DrainReport {
	n.runKubelet(ctx)
	r := n.request()
	r.Timeouts = timeouts
	report := d.Drain(ctx, r)
	report.Progress.SetOn(&n.machine.ObjectMeta)
	return report
}

// run returns the last report. It gives up after an hour.
func (n *night) run(ctx context.Context, timeouts shutdown.Timeouts) DrainReport {
	for time.Since(n.started) < time.Hour {
		report := n.attempt(ctx, n.newManager(), timeouts) // Each attempt follows a restart.
		if report.IsOver {
			return report
		}
		time.Sleep(report.RetryAfter)
	}
	return DrainReport{}
}

func TestDrainAsksEachPodToStopBeforeItsHostIsDeleted(t *testing.T) {
	const timeout, volumeTimeout = 20 * time.Second, 10 * time.Minute
	const volumeDeadline, stopDeadline, never = timeout + volumeTimeout, timeout + shutdown.TimeToStop, 24 * time.Hour
	limited := shutdown.Timeouts{Pods: timeout, Volumes: volumeTimeout}
	type signals = map[string]time.Duration

	for name, row := range map[string]struct {
		timeouts  shutdown.Timeouts
		residents []resident
		// signals and hostGoes may be up to two seconds later, because the names of the Pods are stored first.
		signals  signals
		hostGoes time.Duration
		// lost is the list of lost Pods, or empty.
		lost string
	}{
		"a protected Pod": {limited, []resident{{name: "db", isProtected: true}},
			signals{"db": timeout}, timeout + 5*time.Second, "(1): jobs/db."},
		"a protected Pod with a volume": {limited, []resident{{name: "db", isProtected: true, hasVolume: true}},
			signals{"db": timeout}, timeout + 5*time.Second, "(1): jobs/db."},
		"a Pod that stops slowly": {limited, []resident{{name: "runner", stopsIn: never}},
			signals{"runner": 0}, stopDeadline, "(1): jobs/runner."},
		"a slow Pod, and no limit for volumes": {shutdown.Timeouts{Pods: timeout}, []resident{{name: "runner", stopsIn: never}},
			signals{"runner": 0}, stopDeadline, "(1): jobs/runner."},
		"a Pod that stops within the minute": {limited, []resident{{name: "runner", stopsIn: time.Minute}},
			signals{"runner": 0}, time.Minute, ""},
		"a slow Pod with a volume": {limited, []resident{{name: "runner", stopsIn: 5 * time.Minute, hasVolume: true}},
			signals{"runner": 0}, 5 * time.Minute, ""},
		"a job without a volume": {limited, []resident{{name: "job", isProtected: true, change: ofAJob}},
			signals{"job": timeout}, timeout + 5*time.Second, "(1): jobs/job."},
		"a job with a volume that finishes": {limited, []resident{{name: "job", isProtected: true, hasVolume: true, change: ofAJob, finishesAt: 9 * time.Minute}},
			signals{}, 9 * time.Minute, ""},
		"a job with a volume that does not finish": {limited, []resident{{name: "job", isProtected: true, hasVolume: true, change: ofAJob}},
			signals{"job": volumeDeadline}, volumeDeadline + 5*time.Second, "(1): jobs/job."},
		"an awaited Pod with a volume": {limited, []resident{{name: "job", hasVolume: true, change: isAwaited}},
			signals{"job": volumeDeadline}, volumeDeadline + 5*time.Second, "(1): jobs/job."},
		"a job beside the volume of a slow Pod": {limited, []resident{{name: "job", change: isAwaited}, {name: "runner", hasVolume: true, stopsIn: 2 * time.Minute}},
			signals{"runner": 0, "job": 2 * time.Minute}, 2*time.Minute + 5*time.Second, "(1): jobs/job."},
		"a drain order": {limited, []resident{{name: "db", isProtected: true, stopsIn: 30 * time.Second}, {name: "osd", isProtected: true}},
			signals{"db": timeout, "osd": timeout + 31*time.Second}, timeout + 37*time.Second, "(2): jobs/db, jobs/osd."},
		"a drain order behind a Pod that never stops": {limited, []resident{{name: "runner", stopsIn: never}, {name: "osd"}},
			signals{"runner": 0, "osd": stopDeadline - lastCallLead}, stopDeadline, "(2): jobs/osd, jobs/runner."},
		"a drain order behind a volume": {limited, []resident{{name: "db", isProtected: true, hasVolume: true, stopsIn: 3 * time.Minute}, {name: "osd"}},
			signals{"db": timeout, "osd": timeout + 3*time.Minute}, timeout + 3*time.Minute + 5*time.Second, "(1): jobs/db."},
		"a timeout of one second": {shutdown.Timeouts{Pods: time.Second}, []resident{{name: "db", isProtected: true}, {name: "osd"}},
			signals{"db": time.Second, "osd": time.Second}, time.Second, ""},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g, n := NewWithT(t), newNight(t, row.residents...)
				report := n.run(t.Context(), row.timeouts)
				soonAfter := func(d time.Duration) OmegaMatcher { return BeNumerically("~", d+time.Second, time.Second) }

				g.Expect(time.Since(n.started)).To(soonAfter(row.hostGoes))
				g.Expect(n.signals).To(HaveLen(len(row.signals)))
				for name, want := range row.signals {
					g.Expect(n.signals).To(HaveKeyWithValue(name, soonAfter(want)))
				}
				if row.lost == "" {
					g.Expect(report.Loss).To(BeZero())
					return
				}
				g.Expect(report.Loss).To(And(
					HaveField("Reasons", ConsistOf(v1alpha1.DrainTimedOutReason)), HaveField("Failure.Message", ContainSubstring("Still running "+row.lost))))
			})
		})
	}
}

func TestDrainDeletesNoPodWithoutATimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNight(t, resident{name: "db", isProtected: true})
		n.g.Expect(n.run(t.Context(), shutdown.Timeouts{Volumes: time.Minute}).IsOver).To(BeFalse())
		n.g.Expect(n.signals).To(BeEmpty())
	})
}

func TestDrainDeletesAPodOnlyOnceItsNameIsStoredAndTheOwnerAgrees(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNight(t, resident{name: "db", isProtected: true})
		d := n.newManager()
		time.Sleep(time.Minute)
		r := n.overdue()
		for range 2 {
			n.g.Expect(d.Drain(t.Context(), r)).To(And(HaveField("IsOver", false), HaveField("Progress.Stop.GivenUp", ConsistOf("jobs/db"))))
		}

		d.Drain(t.Context(), r).Progress.SetOn(&n.machine.ObjectMeta)
		r.Confirm = func(bool) (bool, error) { return false, nil }
		n.g.Expect(d.Drain(t.Context(), r).Postponed).To(BeTrue())
		n.g.Expect(n.signals).To(BeEmpty())

		r.Confirm = func(bool) (bool, error) { return true, nil }
		n.g.Expect(d.Drain(t.Context(), r).TimesOut).To(BeTemporally("==", time.Now().Add(shutdown.TimeToStop)))
		n.g.Expect(n.signals).To(HaveKey("db"))
	})
}

func TestDrainMarksADeletedPodAsDisrupted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue}
		n := newNight(t, resident{name: "job", isProtected: true, stopsIn: time.Hour, change: func(p *corev1.Pod) {
			p.Status.Conditions = []corev1.PodCondition{ready}
		}})
		n.run(t.Context(), shutdown.Timeouts{Pods: time.Minute})

		deleted := pod("job")
		n.g.Expect(n.server.Get(t.Context(), client.ObjectKeyFromObject(deleted), deleted)).To(Succeed())
		n.g.Expect(deleted.Status.Conditions).To(ConsistOf(ready, And(
			HaveField("Type", corev1.DisruptionTarget), HaveField("Status", corev1.ConditionTrue),
			HaveField("LastTransitionTime.Time", BeTemporally("==", n.started.Add(n.signals["job"]))))))
	})
}

func TestDrainDeletesAPodThatItCannotMarkAsDisrupted(t *testing.T) {
	hang := func(ctx context.Context) error {
		<-ctx.Done()
		return ctx.Err()
	}
	for name, row := range map[string]struct {
		write func(context.Context) error
		delay time.Duration
	}{
		"the write is forbidden": {func(context.Context) error { return errForbidden }, 0},
		"the write hangs":        {hang, workload.RequestTimeout},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := newNight(t, resident{name: "job", isProtected: true})
				n.writeStatus = row.write
				report := n.run(t.Context(), shutdown.Timeouts{Pods: time.Minute})
				n.g.Expect(n.signals).To(HaveKeyWithValue("job", time.Minute+time.Second+row.delay))
				n.g.Expect(report.Loss.Failure.Message).NotTo(ContainSubstring("got no signal"))
			})
		})
	}
}

func TestDrainKeepsTheCauseOfALossAfterThePodIsGone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNight(t, resident{name: "db", isProtected: true})
		n.g.Expect(n.run(t.Context(), shutdown.Timeouts{Pods: time.Minute}).Loss.Failure.Message).To(And(
			ContainSubstring("the remaining Pods are deleted before their host"), ContainSubstring("Pod jobs/db: cannot evict pod")))
	})
}

func TestDrainEndsOnTimeAndSaysWhyIfItMayNotDeletePods(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNight(t, resident{name: "db", isProtected: true})
		n.deletionErr = errForbidden
		report := n.run(t.Context(), shutdown.Timeouts{Pods: time.Minute})
		n.g.Expect(time.Since(n.started)).To(Equal(time.Minute + time.Second))
		n.g.Expect(report.Loss.Failure.Message).To(MatchRegexp(`got no signal, because the manager could not delete them: .*no permission.*Still running \(1\): jobs/db`))
	})
}

func TestDrainDoesNotWaitForTheDeletedPodsOfAnUnreachableNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNight(t, resident{name: "db", isProtected: true, stopsIn: time.Hour})
		n.loseNode()
		n.g.Expect(n.server.Status().Update(t.Context(), n.node)).To(Succeed())
		report := n.run(t.Context(), shutdown.Timeouts{Pods: time.Minute})
		n.g.Expect(time.Since(n.started)).To(Equal(time.Minute + time.Second))
		n.g.Expect(report.Loss.Failure.Message).To(ContainSubstring("jobs/db"))
	})
}
