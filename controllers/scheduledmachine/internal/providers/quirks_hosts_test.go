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

package providers

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func embedded(version, kind, spec string) *v1alpha1.EmbeddedObject {
	return &v1alpha1.EmbeddedObject{APIVersion: "example.com/" + version, Kind: kind, Spec: runtime.RawExtension{Raw: []byte(spec)}}
}

func TestFixedHost(t *testing.T) {
	for spec, want := range map[string]string{
		`{"address": "192.0.2.10"}`:                  "192.0.2.10:22",
		`{"address": "192.0.2.10", "port": 2222}`:    "192.0.2.10:2222",
		`{"address": "Desk.Example.com."}`:           "desk.example.com:22",
		`{"address": "2001:db8:0::01"}`:              "[2001:db8::1]:22",
		`{"address": "192.0.2.10", "pool": "desks"}`: "",
		`{"address": []}`:                            "",
		`null`:                                       "",
	} {
		NewWithT(t).Expect(Source{Embedded: embedded("v1beta2", remoteMachine, spec)}.FixedHost()).To(Equal(want), spec)
	}
}

func TestHostWarnings(t *testing.T) {
	const kubeadm, reused, noCleanup = "KubeadmConfig", v1alpha1.ReclaimedHostReusedReason, v1alpha1.NoHostCleanupReason
	for name, row := range map[string]struct {
		host      *v1alpha1.EmbeddedObject
		bootstrap string
		killIf    []string
		want      string
	}{
		"reclaim with a pool":          {embedded("v1beta2", remoteMachine, `{"pool": "desks"}`), k0sWorkerConfig, []string{"java"}, reused},
		"reclaim with Metal3":          {embedded("v1beta2", "Metal3Machine", `{}`), kubeadm, []string{"java"}, reused},
		"reclaim with a fixed address": {embedded("v1beta2", remoteMachine, `{"address": "a"}`), k0sWorkerConfig, []string{"java"}, ""},
		"a pool without reclaim":       {embedded("v1beta2", remoteMachine, `{"pool": "desks"}`), kubeadm, nil, ""},
		"kubeadm without cleanup":      {embedded("v1beta2", remoteMachine, `{"address": "a"}`), kubeadm, nil, noCleanup},
		"kubeadm with cleanup":         {embedded("v1beta2", remoteMachine, `{"address": "a", "cleanUpCommands": ["x"]}`), kubeadm, nil, ""},
		"cleanup in the older API":     {embedded("v1beta1", remoteMachine, `{"address": "a", "customCleanUpCommands": ["x"]}`), kubeadm, nil, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g, reasons := NewWithT(t), ""
			obj, err := fromEmbedded(row.host)
			g.Expect(err).NotTo(HaveOccurred())
			for _, p := range HostWarnings(v1alpha1.ScheduledMachineSpec{KillIfCommands: row.killIf, BootstrapSpec: embedded("v1", row.bootstrap, "")}, obj) {
				reasons += p.Reason
			}
			g.Expect(reasons).To(Equal(row.want))
		})
	}
}

// hostPool is a Reader that lists one PooledRemoteMachine.
type hostPool struct {
	client.Reader
	reservedFor string
}

func (p hostPool) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	host := map[string]any{"status": map[string]any{"machineRef": map[string]any{"name": p.reservedFor}}}
	list.(*unstructured.UnstructuredList).Items = []unstructured.Unstructured{{Object: host}}
	return nil
}

func TestPoolObstacleIsNilOnlyIfTheManagerCanEndTheDeletion(t *testing.T) {
	g, remote := NewWithT(t), &unstructured.Unstructured{}
	remote.SetName("desk")
	obstacle := func(reservedFor string) (*Obstacle, error) {
		return Client{APIReader: hostPool{reservedFor: reservedFor}}.poolObstacle(t.Context(), remote, "desk")
	}
	g.Expect(obstacle("other")).To(BeNil())
	g.Expect(obstacle("desk")).To(HaveField("Cause", ContainSubstring("has a reserved host")))
}
