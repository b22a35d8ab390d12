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

package eviction_test

import (
	"cmp"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/eviction"
)

const (
	safeToEvict       = "cluster-autoscaler.kubernetes.io/safe-to-evict"
	disposableVolumes = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"
	doNotDisrupt      = "karpenter.sh/do-not-disrupt"
)

func withNamedVolume(name string, source corev1.VolumeSource) change {
	return func(pod *corev1.Pod) {
		pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: name, VolumeSource: source})
	}
}

func claiming(name string) change {
	return withNamedVolume(name, corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: name}})
}

// volumeOf returns a CSI volume that is bound to a claim.
func volumeOf(claim string) corev1.PersistentVolume {
	volume := corev1.PersistentVolume{Status: corev1.PersistentVolumeStatus{Phase: corev1.VolumeBound}}
	volume.Spec.ClaimRef = &corev1.ObjectReference{Namespace: "shop", Name: claim}
	volume.Spec.CSI = &corev1.CSIPersistentVolumeSource{}
	return volume
}

// judgeWithVolumes knows the claims disk, which is on the host, and network.
func judgeWithVolumes(budgets ...policyv1.PodDisruptionBudget) eviction.Judge {
	disk := volumeOf("disk")
	disk.Spec.PersistentVolumeSource = corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{}}
	return eviction.Judge{Budgets: budgets, Volumes: eviction.VolumesByClaim([]corev1.PersistentVolume{disk, volumeOf("network")}), Now: now}
}

func TestEffectOnReportsWhatAPodLosesWithItsHost(t *testing.T) {
	emptyDir := func(name string) change {
		return withNamedVolume(name, corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}})
	}
	inMemory := withNamedVolume("shm", corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{Medium: corev1.StorageMediumMemory}})
	ephemeral := withNamedVolume("work", corev1.VolumeSource{Ephemeral: &corev1.EphemeralVolumeSource{}})
	hostPath := withNamedVolume("logs", corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{}})
	job, stateful, safe := ownedBy("batch/v1", "Job"), ownedBy("apps/v1", "StatefulSet"), annotated(safeToEvict, "true")
	terminating := func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.NewTime(now)) }
	startedAnHourAgo := func(p *corev1.Pod) { p.Status.StartTime = new(metav1.NewTime(now.Add(-time.Hour))) }

	for name, row := range map[string]struct {
		changes []change
		want    eviction.Effect
	}{
		"an old Pod with a network volume":   {[]change{boundBefore(time.Hour), claiming("network")}, eviction.Harmless},
		"a claim without a volume":           {[]change{claiming("unbound")}, eviction.Harmless},
		"a hostPath in the Pod's spec":       {[]change{stateful, hostPath}, eviction.Harmless},
		"a local volume":                     {[]change{claiming("network"), claiming("disk")}, eviction.LosesData},
		"a Job with a local volume":          {[]change{job, claiming("disk")}, eviction.LosesData},
		"a restart beside a local volume":    {[]change{terminating, claiming("disk")}, eviction.LosesData},
		"the Pod of a Job":                   {[]change{job}, eviction.LosesWork},
		"a terminating Pod of a Job":         {[]change{job, terminating}, eviction.Harmless},
		"a Pod without a controller":         {[]change{func(p *corev1.Pod) { p.OwnerReferences = nil }}, eviction.LosesWork},
		"a Deployment with an emptyDir":      {[]change{emptyDir("mesh")}, eviction.Harmless},
		"a StatefulSet with an emptyDir":     {[]change{stateful, emptyDir("data")}, eviction.LosesWork},
		"a StatefulSet with shared memory":   {[]change{stateful, inMemory}, eviction.Harmless},
		"an ephemeral volume":                {[]change{ephemeral}, eviction.LosesWork},
		"not safe to evict":                  {[]change{annotated(safeToEvict, "false")}, eviction.LosesWork},
		"safe to evict despite all volumes":  {[]change{stateful, emptyDir("data"), ephemeral, claiming("disk"), safe}, eviction.Harmless},
		"a Job that is safe to evict":        {[]change{job, safe}, eviction.LosesWork},
		"all volumes are listed as safe":     {[]change{stateful, emptyDir("mesh"), claiming("disk"), annotated(disposableVolumes, "mesh,disk")}, eviction.Harmless},
		"only some are":                      {[]change{stateful, emptyDir("mesh"), emptyDir("data"), annotated(disposableVolumes, "mesh")}, eviction.LosesWork},
		"do-not-disrupt is true":             {[]change{annotated(doNotDisrupt, "true"), safe}, eviction.LosesWork},
		"do-not-disrupt is false":            {[]change{annotated(doNotDisrupt, "false")}, eviction.Harmless},
		"do-not-disrupt has not expired":     {[]change{annotated(doNotDisrupt, "61m"), startedAnHourAgo}, eviction.LosesWork},
		"do-not-disrupt has expired":         {[]change{annotated(doNotDisrupt, "1h"), startedAnHourAgo}, eviction.Harmless},
		"do-not-disrupt waits for the start": {[]change{annotated(doNotDisrupt, "1h")}, eviction.LosesWork},
	} {
		NewWithT(t).Expect(judgeWithVolumes().EffectOn(new(newPod("web", row.changes...)))).To(Equal(row.want), name)
	}
}

func TestHaveDataOnHostOnlyIfAVolumeIsBoundToOneNode(t *testing.T) {
	type volume = corev1.PersistentVolume
	// requiring adds one alternative to the node affinity.
	requiring := func(key string, values ...string) func(*volume) {
		return func(v *volume) {
			v.Spec.NodeAffinity = cmp.Or(v.Spec.NodeAffinity, &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{}})
			term := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: key, Operator: corev1.NodeSelectorOpIn, Values: values}}}
			v.Spec.NodeAffinity.Required.NodeSelectorTerms = append(v.Spec.NodeAffinity.Required.NodeSelectorTerms, term)
		}
	}
	hostPath := func(v *volume) { v.Spec.HostPath = &corev1.HostPathVolumeSource{} }

	for name, row := range map[string]struct {
		changes  []func(*volume)
		isOnHost bool
	}{
		"a hostPath":                  {[]func(*volume){hostPath}, true},
		"a driver for one host name":  {[]func(*volume){requiring(corev1.LabelHostname, "a")}, true},
		"a driver with its own label": {[]func(*volume){requiring("topology.topolvm.io/node", "a.example.com")}, true},
		"a zone":                      {[]func(*volume){requiring(corev1.LabelTopologyZone, "west")}, false},
		"two hosts":                   {[]func(*volume){requiring(corev1.LabelHostname, "a", "b")}, false},
		"replicas on two hosts":       {[]func(*volume){requiring(corev1.LabelHostname, "a"), requiring(corev1.LabelHostname, "b")}, false},
		"an earlier claim":            {[]func(*volume){hostPath, func(v *volume) { v.Status.Phase = corev1.VolumeReleased }}, false},
		"another namespace":           {[]func(*volume){hostPath, func(v *volume) { v.Spec.ClaimRef.Namespace = "other" }}, false},
		"no claim":                    {[]func(*volume){hostPath, func(v *volume) { v.Spec.ClaimRef = nil }}, false},
	} {
		pod, v := newPod("database", claiming("data")), volumeOf("data")
		pod.Spec.NodeName = "a.example.com"
		for _, change := range row.changes {
			change(&v)
		}
		NewWithT(t).Expect(eviction.VolumesByClaim([]volume{v}).HaveDataOnHost(&pod)).To(Equal(row.isOnHost), name)
	}
}

func TestTallyCountsEachPodOnceAndOnlyTheDataOfASkippedPod(t *testing.T) {
	protected, budget := readyPodWithBudget()
	budget.Spec.Selector.MatchLabels = map[string]string{"app": "database"}
	protected.Labels = budget.Spec.Selector.MatchLabels
	withData := protected.DeepCopy()
	claiming("disk")(withData)
	job := new(newPod("sum", ownedBy("batch/v1", "Job")))

	pods := []*corev1.Pod{withData, protected, job, job, new(newPod("web"))}
	NewWithT(t).Expect(judgeWithVolumes(budget).Tally(pods, pods)).To(Equal(eviction.Tally{LosesData: 2, Blocked: 1, LosesWork: 2}))
}

func TestEffectOnIgnoresABudgetThatIsOnlyUsedUp(t *testing.T) {
	g := NewWithT(t)
	pod, budget := readyPodWithBudget()
	budget.Status = policyv1.PodDisruptionBudgetStatus{ExpectedPods: 3, DesiredHealthy: 2, CurrentHealthy: 2}
	g.Expect(eviction.IsRefusedNow(pod, []policyv1.PodDisruptionBudget{budget})).To(BeTrue())
	g.Expect(judgeWithVolumes(budget).EffectOn(pod)).To(Equal(eviction.Harmless))

	budget.Status.Conditions = []metav1.Condition{{Type: policyv1.DisruptionAllowedCondition, Reason: policyv1.SyncFailedReason}}
	g.Expect(judgeWithVolumes(budget).EffectOn(pod)).To(Equal(eviction.Blocked), "Kubernetes fails to compute the budget")
}

func TestEffectOnReportsWhetherABudgetRefusesTheEviction(t *testing.T) {
	type budget = policyv1.PodDisruptionBudget
	unready := func(p *corev1.Pod) { p.Status.Conditions = nil }
	for name, row := range map[string]struct {
		change    func(*corev1.Pod, *budget)
		isBlocked bool
	}{
		"it allows no disruption":    {func(*corev1.Pod, *budget) {}, true},
		"it allows one":              {func(_ *corev1.Pod, b *budget) { b.Status.DisruptionsAllowed = 1 }, false},
		"it is in another namespace": {func(_ *corev1.Pod, b *budget) { b.Namespace = "other" }, false},
		"it selects other Pods":      {func(_ *corev1.Pod, b *budget) { b.Spec.Selector.MatchLabels = map[string]string{"app": "other"} }, false},
		"it has no selector":         {func(_ *corev1.Pod, b *budget) { b.Spec.Selector = nil }, false},
		"the Pod is pending":         {func(p *corev1.Pod, _ *budget) { p.Status.Phase = corev1.PodPending }, false},
		"it is met without the Pod":  {func(p *corev1.Pod, _ *budget) { unready(p) }, false},
		"it waits for an unready Pod": {func(p *corev1.Pod, b *budget) {
			unready(p)
			b.Status.CurrentHealthy = 0
		}, true},
		"it lets unready Pods go": {func(p *corev1.Pod, b *budget) {
			unready(p)
			b.Status.CurrentHealthy, b.Spec.UnhealthyPodEvictionPolicy = 0, new(policyv1.AlwaysAllow)
		}, false},
	} {
		pod, b := readyPodWithBudget()
		row.change(pod, &b)
		NewWithT(t).Expect(judgeWithVolumes(b).EffectOn(pod) == eviction.Blocked).To(Equal(row.isBlocked), name)
		NewWithT(t).Expect(eviction.IsRefusedNow(pod, []budget{b})).To(Equal(row.isBlocked), name)
	}
}

func TestEffectOnReportsAPodWithTwoBudgetsAsBlocked(t *testing.T) {
	pod, budget := readyPodWithBudget()
	budget.Status.ExpectedPods, budget.Status.DisruptionsAllowed = 2, 1
	NewWithT(t).Expect(judgeWithVolumes(budget, budget).EffectOn(pod)).To(Equal(eviction.Blocked))
}

func readyPodWithBudget() (*corev1.Pod, policyv1.PodDisruptionBudget) {
	pod := newPod("database")
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	return &pod, policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace},
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{}},
		Status:     policyv1.PodDisruptionBudgetStatus{ExpectedPods: 1, CurrentHealthy: 1, DesiredHealthy: 1},
	}
}
