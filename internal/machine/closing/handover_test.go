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
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/failure"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/workloadtest"
)

func controlPlaneMachine() *clusterv1.Machine {
	return &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{
		Namespace: "team", Name: "control-plane", Labels: map[string]string{clusterv1.ClusterNameLabel: "prod", clusterv1.MachineControlPlaneLabel: ""},
	}}
}

func TestDrainEvictsNothingBeforeAPreDrainHook(t *testing.T) {
	g := NewWithT(t)
	f := newFixture()
	metav1.SetMetaDataAnnotation(&f.machine.ObjectMeta, clusterv1.PreDrainDeleteHookAnnotationPrefix+"/backup", "")
	d := f.drainer(pod("web"), controlPlaneMachine())
	g.Expect(d.Drain(t.Context(), f.request())).To(And(HaveField("IsOver", false), HaveField("Obstacle", ContainSubstring("has not found the Node"))))

	f.machine.Status.NodeRef.Name = f.node.Name
	g.Expect(d.Drain(t.Context(), f.request())).To(And(HaveField("IsOver", true), HaveField("IsLeftToClusterAPI", true)))
	g.Expect(f.evicted).To(BeEmpty())
}

func TestDrainIsLeftToClusterAPIIfOnlyTheManagerCannotReachTheCluster(t *testing.T) {
	for name, row := range map[string]struct {
		probe metav1.ConditionStatus
		// probeChanged and second count from the first failed attempt.
		probeChanged, second time.Duration
		want                 bool
	}{
		"only the manager fails":                     {metav1.ConditionTrue, -time.Hour, outageLag, true},
		"Cluster API may not have noticed an outage": {metav1.ConditionTrue, -time.Hour, outageLag - time.Second, false},
		"Cluster API has just reconnected":           {metav1.ConditionTrue, outageLag, outageLag + time.Minute, false},
		"both fail":                                  {metav1.ConditionFalse, -time.Hour, 5 * time.Minute, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture()
			f.machine.Status.NodeRef.Name = f.node.Name
			f.listErr = rejecting[*corev1.PodList](errForbidden)
			r := f.request()
			conditions.Set(f.cluster, metav1.Condition{
				Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: row.probe, LastTransitionTime: metav1.NewTime(r.Now.Add(row.probeChanged)),
			})

			d := f.drainer(controlPlaneMachine())
			g.Expect(d.Drain(t.Context(), r).IsOver).To(BeFalse())
			r.Now = r.Now.Add(row.second)
			g.Expect(d.Drain(t.Context(), r)).To(And(HaveField("IsOver", row.want), HaveField("IsLeftToClusterAPI", row.want)))
		})
	}
}

// downConnections is a connection that has been given up.
type downConnections struct {
	workloadtest.Connections
	cause error
}

func (c downConnections) Health(client.ObjectKey) connections.Health {
	return connections.Health{WasTried: true, IsDown: true, Cause: failure.ClassOf(c.cause)}
}

// kubeconfigSecret returns the Secret of the fixture's Cluster. user is the YAML of its credentials.
func kubeconfigSecret(user string) *corev1.Secret {
	const kubeconfig = `{current-context: prod, contexts: [{name: prod, context: {cluster: prod, user: prod}}],
clusters: [{name: prod, cluster: {server: "https://prod.invalid"}}], users: [{name: prod, user: %s}]}`
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "prod-kubeconfig"},
		Data:       map[string][]byte{"value": fmt.Appendf(nil, "# A kubeconfig\n"+kubeconfig, user)},
	}
}

func TestDrainIsLeftToClusterAPIOnlyWithoutAUsableKubeconfigOrAPermission(t *testing.T) {
	const token, plugin = "{token: secret}", "{exec: {apiVersion: client.authentication.k8s.io/v1, command: login, interactiveMode: Never}}"
	listFails := func(err error) func(*fixture, *Drainer) {
		return func(f *fixture, _ *Drainer) { f.listErr = rejecting[*corev1.PodList](err) }
	}
	connectionFails := func(user string, err error) func(*fixture, *Drainer) {
		return func(_ *fixture, d *Drainer) {
			d.Nodes.Clusters.Connections = downConnections{cause: err}
			d.Nodes.Clusters.Secrets = fake.NewFakeClient(kubeconfigSecret(user))
		}
	}
	for name, row := range map[string]struct {
		fail func(*fixture, *Drainer)
		// cause is part of the Event. It is empty if the manager keeps the drain.
		cause string
	}{
		"the kubeconfig needs a plugin":  {connectionFails(plugin, workload.ErrKubeconfig), "exec or auth provider plugin"},
		"the credentials are rejected":   {connectionFails(token, apierrors.NewUnauthorized("expired")), "401 Unauthorized"},
		"a proxy denies the connection":  {connectionFails(token, errForbidden), "403 Forbidden"},
		"the certificate is rejected":    {connectionFails(token, &tls.CertificateVerificationError{}), "certificate was rejected"},
		"the server does not answer":     {connectionFails(token, context.DeadlineExceeded), ""},
		"the server has lost etcd":       {connectionFails(token, apierrors.NewInternalError(errors.New("etcd timed out"))), ""},
		"a load balancer has no backend": {connectionFails(token, syscall.ECONNREFUSED), ""},
		"there is no route":              {connectionFails(token, syscall.EHOSTUNREACH), ""},
		"Pods may not be listed":         {listFails(errForbidden), "no permission"},
		"DaemonSets may not be read":     {func(f *fixture, _ *Drainer) { f.daemonSetErr = errForbidden }, "no permission"},
		"a list times out":               {listFails(context.DeadlineExceeded), ""},
		"the server is overloaded":       {listFails(apierrors.NewTooManyRequests("busy", 1)), ""},
		"the server fails":               {listFails(apierrors.NewInternalError(errors.New("etcd timed out"))), ""},
	} {
		t.Run(name, func(t *testing.T) {
			g, f := NewWithT(t), newFixture()
			f.machine.Status.NodeRef.Name = f.node.Name
			r := f.request()
			conditions.Set(f.cluster, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionTrue})
			d := f.drainer(controlPlaneMachine(), daemonPod())
			row.fail(f, d)

			g.Expect(d.Drain(t.Context(), r).IsOver).To(BeFalse())
			r.Now = r.Now.Add(time.Hour)
			report := d.Drain(t.Context(), r)
			g.Expect(report).To(And(HaveField("IsOver", row.cause != ""), HaveField("IsLeftToClusterAPI", row.cause != "")))
			g.Expect(report.Handover).To(ContainSubstring(row.cause))
		})
	}
}

func TestDrainIsLeftToClusterAPIInsteadOfTimingOutWithoutAnyEviction(t *testing.T) {
	for _, err := range []error{errForbidden, context.DeadlineExceeded} {
		f := newFixture()
		f.machine.Status.NodeRef.Name = f.node.Name
		f.listErr = rejecting[*corev1.PodList](err)
		conditions.Set(f.cluster, metav1.Condition{Type: clusterv1.ClusterRemoteConnectionProbeCondition, Status: metav1.ConditionTrue})
		r := f.overdue()
		r.Skips.Volumes = true

		report := f.drainer(controlPlaneMachine()).Drain(t.Context(), r)
		NewWithT(t).Expect(report).To(And(HaveField("IsLeftToClusterAPI", true), HaveField("Loss", BeZero())), err.Error())
	}
}
