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

package preflight

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
)

// cluster returns a Cluster with the given topology version and running control plane versions.
func cluster(topology string, running []clusterv1.StatusVersion) *clusterv1.Cluster {
	c := &clusterv1.Cluster{}
	c.Spec.Topology.Version = topology
	c.Status.ControlPlane = &clusterv1.ClusterControlPlaneStatus{Versions: running}
	return c
}

func TestNewControlPlaneState(t *testing.T) {
	const old, next = "v1.36.3", "v1.37.0"
	chained := cluster("v1.38.0", nil)
	chained.Annotations = map[string]string{clusterv1.ClusterTopologyUpgradeStepAnnotation: next}
	for name, row := range map[string]struct {
		cluster      *clusterv1.Cluster
		spec, status string // These are the versions in the control plane object.
		want         controlPlaneState
	}{
		"the Cluster reports two versions":           {cluster("", []clusterv1.StatusVersion{{Version: old}, {Version: next}}), "", "", controlPlaneState{old, next, false}},
		"only the control plane reports the upgrade": {cluster("", nil), next, old, controlPlaneState{old, next, false}},
		"the topology has a pending upgrade":         {cluster(next, nil), old, old, controlPlaneState{old, next, false}},
		"one step of a chained upgrade is done":      {chained, next, next, controlPlaneState{next, next, false}},
		"the control plane is not running yet":       {cluster("", nil), old, "", controlPlaneState{old, old, true}},
		"only the topology has a version":            {cluster(old, nil), "", "", controlPlaneState{old, old, false}},
		"nothing reports a version":                  {&clusterv1.Cluster{}, "", "", controlPlaneState{}},
	} {
		t.Run(name, func(t *testing.T) {
			controlPlane := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"version": row.spec}, "status": map[string]any{"version": row.status}}}
			NewWithT(t).Expect(newControlPlaneState(row.cluster, controlPlane)).To(Equal(row.want))
		})
	}
}

func TestControlPlaneCacheReadsAgainAfterChangeOrExpiry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, cache, reads := NewWithT(t), &controlPlaneCache{}, 0
		readsAfter := func(topology string) (int, error) {
			_, err := cache.get(t.Context(), Subject{Cluster: cluster(topology, nil)}, func() (controlPlaneState, error) {
				reads++
				return controlPlaneState{}, nil
			})
			return reads, err
		}
		g.Expect(readsAfter("v1.36.3")).To(Equal(1))
		g.Expect(readsAfter("v1.36.3")).To(Equal(1))
		g.Expect(readsAfter("v1.37.0")).To(Equal(2))
		time.Sleep(ControlPlaneTTL)
		g.Expect(readsAfter("v1.37.0")).To(Equal(3))
	})
}

func TestMachineVersionFollowsTheControlPlaneUnlessTheBootstrapSpecHasItsOwn(t *testing.T) {
	for name, row := range map[string]struct{ kind, spec, controlPlane, want string }{
		"kubeadm":                              {"KubeadmConfig", `{}`, "v1.36.3", "v1.36.3"},
		"k0s":                                  {"K0sWorkerConfig", `{}`, "v1.36.3+k0s.1", "v1.36.3+k0s.1"},
		"k0s with a hosted control plane":      {"K0sWorkerConfig", `{}`, "v1.36.3-k0s.1", "v1.36.3+k0s.1"},
		"k0s with its own version":             {"K0sWorkerConfig", `{"version": "v1.35.0+k0s.0"}`, "v1.36.3", ""},
		"k0s without a control plane version":  {"K0sWorkerConfig", `{}`, "", ""},
		"Talos":                                {"TalosConfig", `{"talosVersion": "v1.12"}`, "v1.36.3", "v1.36.3"},
		"k3s":                                  {"KThreesConfig", `{}`, "v1.36.3+k3s1", "v1.36.3+k3s1"},
		"k3s with its own version":             {"KThreesConfig", `{"version": "v1.35.0+k3s1"}`, "v1.36.3+k3s1", ""},
		"an unknown provider":                  {"OtherConfig", `{}`, "v1.36.3", "v1.36.3"},
		"kubeadm with a misplaced version":     {"KubeadmConfig", `{"version": "v1.35.0"}`, "v1.36.3", "v1.36.3"},
		"RKE2":                                 {"RKE2Config", `{}`, "v1.36.3+rke2r1", "v1.36.3+rke2r1"},
		"RKE2 without a control plane version": {"RKE2Config", `{}`, "", ""},
		"EKS":                                  {"EKSConfig", `{}`, "1.31", "v1.31.0"},
		"EKS with nodeadm":                     {"NodeadmConfig", `{}`, "v1.31", "v1.31.0"},
	} {
		t.Run(name, func(t *testing.T) {
			o := newSubject(func(o *Subject) {
				o.Cluster, o.ScheduledMachine.Spec.BootstrapSpec.Kind, o.ScheduledMachine.Spec.BootstrapSpec.Spec.Raw = cluster(row.controlPlane, nil), row.kind, []byte(row.spec)
			})
			NewWithT(t).Expect((&Checker{}).MachineVersion(t.Context(), o)).To(Equal(row.want))
		})
	}
}

// freeNames is a Builder that reports no name conflicts. Its other methods are never called, because the test's client
// has no provider CRDs.
type freeNames struct{ Builder }

func (freeNames) CheckNames(context.Context) []error { return nil }

func TestDryRunAllWarnsIfTheDefaultVersionIsUnknown(t *testing.T) {
	for _, kind := range []string{"K0sWorkerConfig", "TalosConfig", "OtherConfig"} {
		s := newSubject(func(s *Subject) {
			s.ScheduledMachine.Spec.BootstrapSpec.Kind, s.Objects.Client = kind, fake.NewFakeClient()
		})
		NewWithT(t).Expect((&Checker{}).newDryRuns(s, freeNames{}, nil).all(t.Context())).To(ContainElement(
			And(BeAssignableToTypeOf(warning{}), MatchError(ContainSubstring(kind+" without a version")))))
	}
}

func TestVersionProblem(t *testing.T) {
	const kubeadm, talos = "KubeadmConfig", "TalosConfig"
	stable, upgrading := controlPlaneState{"v1.36.3", "v1.36.3", false}, controlPlaneState{"v1.36.3", "v1.37.0", false}
	for name, row := range map[string]struct {
		kind, version string
		controlPlane  controlPlaneState
		want          string
	}{
		"another patch version":         {kubeadm, "1.36.9", stable, ""},
		"no version":                    {kubeadm, "", stable, ""},
		"an unknown control plane":      {kubeadm, "v1.20.0", controlPlaneState{}, ""},
		"only the suffixes differ":      {talos, "v1.36.3", controlPlaneState{"v1.36.3-k0s.0", "v1.36.3+k0s.0", false}, ""},
		"three minor versions older":    {talos, "v1.33.0", stable, ""},
		"four minor versions older":     {talos, "v1.32.0", stable, "at most 3 minor versions older"},
		"newer":                         {talos, "v1.37.0", stable, "must not be newer than the API server; change spec.version and the machine image together"},
		"another major version":         {talos, "v2.36.0", stable, "major versions"},
		"older with kubeadm":            {kubeadm, "v1.35.0", stable, "same minor version; change spec.version and the machine image together"},
		"an upgrade from this version":  {kubeadm, "v1.36.3", upgrading, "being upgraded from v1.36.3 to v1.37.0"},
		"an upgrade to this version":    {kubeadm, "v1.37.0", upgrading, "being upgraded"},
		"an upgrade that will not help": {kubeadm, "v1.38.0", upgrading, "must not be newer"},
		"a new control plane":           {kubeadm, "", controlPlaneState{"v1.36.3", "v1.36.3", true}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g, p := NewWithT(t), newSubject(func(o *Subject) {
				o.ScheduledMachine.Spec.BootstrapSpec.Kind, o.ScheduledMachine.Spec.Version, o.ScheduledMachine.Spec.VersionSkewPolicy = row.kind, row.version, v1alpha1.VersionSkewPolicyWait
			}).versionProblem(t.Context(), row.controlPlane)
			if row.want == "" {
				g.Expect(p).To(BeNil())
			} else {
				g.Expect(p).To(MatchError(ContainSubstring(row.want)))
			}
		})
	}
}

func TestControlPlaneCacheReusesOnlyAStableStateForTheStatus(t *testing.T) {
	for name, row := range map[string]struct {
		state controlPlaneState
		err   error
		reads int
	}{
		"stable":         {controlPlaneState{version: "v1.36.3", target: "v1.36.3"}, nil, 1},
		"being upgraded": {controlPlaneState{version: "v1.36.3", target: "v1.37.0"}, nil, 2},
		"unreadable":     {controlPlaneState{}, context.DeadlineExceeded, 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				cache, reads := &controlPlaneCache{}, 0
				start := time.Now()
				for range 2 {
					now := noon.Truncate(usualPolling.period).Add(time.Since(start))
					_, _ = cache.get(t.Context(), Subject{Cluster: cluster("", nil), Now: now}.WithRecentReads(), func() (controlPlaneState, error) {
						reads++
						return row.state, row.err
					})
					time.Sleep(10 * time.Minute)
				}
				NewWithT(t).Expect(reads).To(Equal(row.reads))
			})
		})
	}
}

func TestCompareWithClusterRejectsAnUnsupportedVersionUnlessThePolicyIsWarn(t *testing.T) {
	for policy, want := range map[v1alpha1.VersionSkewPolicy]metav1.ConditionStatus{
		"": metav1.ConditionFalse, v1alpha1.VersionSkewPolicyWait: metav1.ConditionFalse, v1alpha1.VersionSkewPolicyWarn: metav1.ConditionTrue,
	} {
		s := newSubject(func(s *Subject) {
			s.Cluster = cluster("v1.36.3", nil)
			s.ScheduledMachine.Spec.Version = "v1.38.0"
			s.ScheduledMachine.Spec.VersionSkewPolicy = policy
		})
		NewWithT(t).Expect(objectsValidCondition((&Checker{}).compareWithCluster(t.Context(), s))).To(
			And(HaveField("Status", want), HaveField("Reason", v1alpha1.VersionSkewReason)), string(policy))
	}
}

func TestVersionProblemUsesTheClusterIfTheControlPlaneCannotBeRead(t *testing.T) {
	for version, want := range map[string]OmegaMatcher{"v1.36.3": BeNil(), "v1.38.0": MatchError(ContainSubstring("must not be newer"))} {
		s := newSubject(func(s *Subject) {
			s.Cluster = cluster("v1.36.3", nil)
			s.Cluster.Spec.ControlPlaneRef.Name = "control-plane"
			s.ScheduledMachine.Spec.Version = version
		})
		r := &Checker{}
		_, err := r.controlPlanes.get(t.Context(), s, func() (controlPlaneState, error) {
			return newControlPlaneState(s.Cluster, &unstructured.Unstructured{}), context.DeadlineExceeded
		})
		NewWithT(t).Expect(err).To(HaveOccurred())
		NewWithT(t).Expect(r.VersionProblem(t.Context(), s)).To(want)
	}
}

func TestVersionOfThePoolIsUsedAndChecked(t *testing.T) {
	g := NewWithT(t)
	s := newSubject(func(s *Subject) {
		s.Cluster = cluster("v1.37.0", nil)
		s.FromPool = templates.Supplied{Pool: "gpu", Version: "v1.36.3"}
	})
	r := &Checker{}
	g.Expect(r.MachineVersion(t.Context(), s)).To(Equal("v1.36.3"))
	g.Expect(r.VersionProblem(t.Context(), s)).To(MatchError(MatchRegexp("the version of MachineDeployment gpu is v1.36.3, but .*; give that pool")))
}

func TestVersionOfThePoolIsASkewOnlyIfTheUpgradeLeavesThePoolBehind(t *testing.T) {
	const deferred, held = clusterv1.ClusterTopologyDeferUpgradeAnnotation, clusterv1.ClusterTopologyHoldUpgradeSequenceAnnotation
	const waits, skew = "True/" + v1alpha1.ControlPlaneNotStableReason, "False/" + v1alpha1.VersionSkewReason
	for name, row := range map[string]struct {
		first, second map[string]string
		skipped, want string
	}{
		"the pool waits for its turn":  {nil, nil, "", waits},
		"the first pool is deferred":   {map[string]string{deferred: ""}, nil, "", waits},
		"the pool is deferred":         {nil, map[string]string{deferred: ""}, "", skew},
		"the first pool is held":       {map[string]string{held: ""}, nil, "", skew},
		"the pool skips another check": {nil, map[string]string{held: ""}, "ControlPlaneIsStable", skew},
		"the pool skips the check":     {nil, map[string]string{held: ""}, "KubeadmVersionSkew", "True/" + v1alpha1.ObjectsAcceptedReason},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			md := &clusterv1.MachineDeployment{}
			md.Labels = map[string]string{clusterv1.ClusterTopologyOwnedLabel: "", clusterv1.ClusterTopologyMachineDeploymentNameLabel: "second"}
			md.Annotations = map[string]string{clusterv1.MachineSetSkipPreflightChecksAnnotation: row.skipped}
			md.Spec.Template.Spec.Version = "v1.36.3"
			s := newSubject(func(s *Subject) {
				s.ScheduledMachine.Spec.TemplatesFrom = &v1alpha1.PoolReference{MachineDeployment: "second"}
				s.ScheduledMachine.Spec.VersionSkewPolicy = v1alpha1.VersionSkewPolicyWait
				s.FromPool = templates.Resolve(s.ScheduledMachine, md)
				s.Cluster = cluster("v1.37.0", nil)
			})
			pools := []clusterv1.MachineDeploymentTopology{{Name: "first"}, {Name: "second"}}
			s.Cluster.Spec.Topology.Workers.MachineDeployments = pools
			unannotated := s.Cluster.DeepCopy()
			pools[0].Metadata.Annotations = row.first
			pools[1].Metadata.Annotations = row.second

			c := objectsValidCondition((&Checker{}).compareWithCluster(t.Context(), s))
			g.Expect(string(c.Status) + "/" + c.Reason).To(Equal(row.want))
			if row.want == skew {
				g.Expect(ClusterChanged.Update(event.UpdateEvent{ObjectOld: unannotated, ObjectNew: s.Cluster})).To(BeTrue())
			}
		})
	}
}

func TestCompareWithClusterWarnsOnceAboutAKubeletThatUpgradesHaveLeftBehind(t *testing.T) {
	for name, row := range map[string]struct{ next, controlPlane, want string }{
		"three minor versions":         {"v1.40.0", "v1.40.0", "^$"},
		"four minor versions":          {"v1.41.0", "v1.41.0", "^The kubelet .* v1.37.2, .* at most 3 minor versions older .*; replace the Machine [^;]*$"},
		"the spec has the old version": {"v1.37.2", "v1.41.0", "^spec.version is v1.37.2, [^;]*; change spec.version [^;]*$"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSubject(func(s *Subject) {
				s.Cluster = cluster(row.controlPlane, nil)
				s.ScheduledMachine.Spec.Version = row.next
				s.Machine = &clusterv1.Machine{Spec: clusterv1.MachineSpec{Version: "v1.37.2"}}
				s.Machine.Status.NodeInfo = &corev1.NodeSystemInfo{KubeletVersion: "v1.37.2"}
			})
			NewWithT(t).Expect(objectsValidCondition((&Checker{}).compareWithCluster(t.Context(), s)).Message).To(MatchRegexp(row.want))
		})
	}
}

func TestCompareWithClusterWarnsAboutAnUnsupportedKubeletFromTheImage(t *testing.T) {
	for name, row := range map[string]struct {
		machine, kubelet string
		warns            bool
	}{
		"an old image":                      {"v1.36.3", "v1.32.4", true},
		"a new image":                       {"v1.36.3", "v1.37.0", true},
		"a Machine without a version":       {"", "v1.32.4+k0s", true},
		"another patch version and suffix":  {"v1.36.3", "v1.36.1-eks-1", false},
		"a Machine from before the upgrade": {"v1.35.2", "v1.35.2", false},
		"a host that was upgraded in place": {"v1.35.2", "v1.36.3", false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			s := newSubject(func(s *Subject) {
				s.Cluster = cluster("v1.36.3", nil)
				s.ScheduledMachine.Spec.VersionSkewPolicy = v1alpha1.VersionSkewPolicyWait
				s.Machine = &clusterv1.Machine{Spec: clusterv1.MachineSpec{Version: row.machine}}
				s.Machine.Status.NodeInfo = &corev1.NodeSystemInfo{KubeletVersion: row.kubelet}
			})
			c := objectsValidCondition((&Checker{}).compareWithCluster(t.Context(), s))
			g.Expect(IsWarning(&c)).To(Equal(row.warns))
			if row.warns {
				g.Expect(c.Reason).To(Equal(v1alpha1.VersionSkewReason))
				g.Expect(c.Message).To(And(ContainSubstring(row.kubelet), ContainSubstring("change the version and the machine image together")))
			}
		})
	}
}
