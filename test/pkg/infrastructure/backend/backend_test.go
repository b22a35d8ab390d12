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

package backend_test

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend"
)

// recorder is a backend that records its calls.
type recorder struct{ asked []string }

func (r *recorder) Run(ctx context.Context) error {
	<-ctx.Done()
	return errors.New("ended")
}

func (r *recorder) Ensure(context.Context, backend.Machine) (backend.Status, error) {
	r.asked = append(r.asked, "ensure")
	return backend.Status{}, nil
}

func (r *recorder) Remove(context.Context, backend.Machine, backend.NodeFate) error {
	r.asked = append(r.asked, "remove")
	return nil
}

func (r *recorder) Forget(client.ObjectKey) { r.asked = append(r.asked, "forget") }

func TestByTypeDispatchesToSelectedBackend(t *testing.T) {
	g := NewWithT(t)
	simulated, kubelet := &recorder{}, &recorder{}
	both := backend.ByType{infrav1.SimulatedBackend: simulated, infrav1.KubeletBackend: kubelet}
	m := backend.Machine{Spec: infrav1.HostMachineSpec{Backend: infrav1.KubeletBackend}}
	g.Expect(both.Ensure(t.Context(), m)).Error().NotTo(HaveOccurred())
	g.Expect(both.Remove(t.Context(), m, backend.DeleteNode)).To(Succeed())
	both.Forget(client.ObjectKey{})
	g.Expect(kubelet.asked).To(Equal([]string{"ensure", "remove", "forget"}))
	g.Expect(simulated.asked).To(Equal([]string{"forget"}))

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	g.Expect(both.Run(ctx)).To(MatchError("ended"))

	one := backend.ByType{infrav1.SimulatedBackend: simulated}
	_, err := one.Ensure(t.Context(), m)
	g.Expect(err).To(MatchError(ContainSubstring(`spec.backend: this host provider runs without the backend "kubelet"`)))
	g.Expect(errors.Is(err, reconcile.TerminalError(nil))).To(BeTrue(), "the error must be terminal")
	g.Expect(one.Remove(t.Context(), m, backend.LeaveNode)).To(Succeed())

	for _, row := range []struct {
		of   backend.ByType
		want *recorder
	}{{both, simulated}, {backend.ByType{infrav1.KubeletBackend: kubelet}, kubelet}} {
		row.want.asked = nil
		g.Expect(row.of.Ensure(t.Context(), backend.Machine{})).Error().NotTo(HaveOccurred())
		g.Expect(row.want.asked).To(Equal([]string{"ensure"}), "calls for a HostMachine without spec.backend")
	}
}

func TestRegistration(t *testing.T) {
	g := NewWithT(t)
	m := &backend.Machine{Name: client.ObjectKey{Name: "a"}}
	want := backend.Registration{
		Taints: []corev1.Taint{{Key: "k", Value: "v", Effect: corev1.TaintEffectNoSchedule}},
		Labels: map[string]string{"a": "b", "name": "a"},
	}
	for _, data := range []string{
		`{nodeLabels: {a: b, name: a}, nodeTaints: [{key: k, value: v, effect: NoSchedule}]}`,
		`## template: jinja
#cloud-config
write_files:
- path: /run/kubeadm/kubeadm-join-config.yaml
  content: |
    ---
    nodeRegistration:
      kubeletExtraArgs: [{name: v, value: "2"}, {name: node-labels, value: 'a=b,name={{ ds.meta_data.local_hostname }}'}]
      taints: [{key: k, value: v, effect: NoSchedule}]
`,
	} {
		g.Expect(m.Registration([]byte(data))).To(Equal(want), data)
	}
	for data, why := range map[string]string{
		"#!/bin/sh\nkubeadm join\n":   "spec.bootstrap.configRef",
		"nodeTaint: []\n":             `unknown field "nodeTaint"`,
		"#cloud-config\nruncmd: []\n": "it does not come from a KubeadmConfig",
	} {
		_, err := m.Registration([]byte(data))
		g.Expect(err).To(MatchError(ContainSubstring(why)), data)
	}
}
