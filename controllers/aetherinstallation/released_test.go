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

package aetherinstallation

import (
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// TestParseParentReadsReleasedApplySet checks that the ApplySet parents that releases stored can still be parsed.
func TestParseParentReadsReleasedApplySet(t *testing.T) {
	t.Run("v0.1.0", func(t *testing.T) { checkStoredApplySet(t, "v0.1.0/applyset.yaml", nil) })
	t.Run("v0.1.1", func(t *testing.T) { checkStoredApplySet(t, "v0.1.1/applyset.yaml", []agent.Folders{usual}) })
}

func checkStoredApplySet(t *testing.T, file string, cniDirs []agent.Folders) {
	const consequence = "obsolete objects would not be pruned after an upgrade or rollback"
	g, configMap := NewWithT(t), &corev1.ConfigMap{}
	readStored(g, file, configMap)
	g.Expect((&inventory{parent: configMap}).recordedCNIDirs()).To(Equal(cniDirs))
	p := parseParent(configMap)
	g.Expect(p.nodeRecordComplete).To(BeFalse())
	g.Expect(p.matches(configMap)).To(BeTrue(), consequence)
	g.Expect(p.digests).To(HaveKey(objectID(daemonSetKind.GroupKind(), &metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name})), consequence)

	// Keys that separate field managers own are not part of the parsed content.
	configMap.Data[installedNodesKey] = "uid-1,uid-2"
	configMap.Data[cniDirsKey] = `[{"conf":"/etc/cni/net.d","bin":"/opt/cni/bin"}]`
	g.Expect(p.matches(configMap)).To(BeTrue(), consequence)
	g.Expect(parseParent(configMap)).To(Equal(p))
	g.Expect((&inventory{parent: configMap}).recordedCNIDirs()).To(HaveLen(1))
}

// v0.1.15 wrote these objects on a real API server while a Node lacked its agent Pod.
func TestAppliedDigestFindsNoDriftInADaemonSetThatAReleaseRetried(t *testing.T) {
	g, ds, parent := NewWithT(t), &appsv1.DaemonSet{}, &corev1.ConfigMap{}
	readStored(g, "v0.1.15/retried-daemonset.yaml", ds)
	readStored(g, "v0.1.15/applyset.yaml", parent)

	g.Expect(ds.Annotations).To(HaveKey(retriedAtAnnotation))
	g.Expect(appliedDigest(ds)).To(Equal((&inventory{parent: parent}).recordedDigest(agentsID)))
}

func TestTakeSnapshotKeepsTheTimeFromWhichAReleaseEvicts(t *testing.T) {
	g, parent := NewWithT(t), &corev1.ConfigMap{}
	readStored(g, "v0.1.16/applyset.yaml", parent)
	stored := parent.Annotations["5spot.finos.org/evicts-since"]
	live := fake.NewClientBuilder().WithObjects(parent).Build()

	snapshot, err := takeSnapshot(t.Context(), live)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(snapshot.evictsSince.UTC().Format(time.RFC3339)).To(Equal(stored), "after an upgrade, earlier Pods would stay without Aether")
	g.Expect(getParent(t.Context(), live)).To(HaveField("Annotations", HaveKeyWithValue("5spot.finos.org/evicts-since", stored)), "a rollback needs this time")
}

func readStored(g Gomega, file string, object any) {
	stored, err := os.ReadFile("../../hack/compatibility/released/stored/" + file)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(yaml.UnmarshalStrict(stored, object)).To(Succeed())
}
