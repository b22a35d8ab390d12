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

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// podsPerForeseenHost gives 200 hosts 5,000 Pods.
const podsPerForeseenHost = 25

// timeForecast runs the commands that foresee a closing, for one host and for a Cluster. No controller runs, so the
// benchmark writes the Machines, the Nodes and their status itself.
func timeForecast(ctx context.Context, n int) (_ []row, err error) {
	env, err := startManagement(ctx, environment.Options{CoreLean: true, CoreArgs: []string{"--namespace=" + metav1.NamespacePublic}})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()

	workload, err := controlplane.Start(ctx, controlplane.Options{
		Name: "lab", SharedEtcd: env.Management, ExtraArgs: []string{"--disable-admission-plugins=PodSecurity,ServiceAccount"}, Out: os.Stderr,
	})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, workload.Stop()) }()

	if err := createRunningHosts(ctx, env, workload, n); err != nil {
		return nil, err
	}

	t, err := newTerminal(ctx)
	if err != nil {
		return nil, err
	}
	disconnect, err := t.connect(ctx, env)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, disconnect()) }()

	return t.compare(ctx, fmt.Sprintf("%d hosts and %d Pods, median of 5", n, n*podsPerForeseenHost), 5, []comparison{
		{"explain pc-0", getHost},
		{"stop pc-0 --dry-run", getHost},
		{"explain lab", getHosts},
		{"stop cluster/lab --dry-run", getHosts},
	})
}

// createRunningHosts creates the Cluster lab, whose hosts close in an hour. The first Pod of each has no controller.
func createRunningHosts(ctx context.Context, env *environment.Environment, servers *controlplane.ControlPlane, n int) error {
	workload, err := client.New(servers.Config(), client.Options{Scheme: environment.NewScheme()})
	if err != nil {
		return err
	}
	kubeconfig, err := env.Management.Kubeconfig(servers.Config())
	if err != nil {
		return err
	}

	cluster := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: environment.Namespace, Name: "lab"}}
	cluster.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: "HostCluster", Name: cluster.Name}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: cluster.Namespace, Name: "lab-kubeconfig"}, Data: map[string][]byte{"value": kubeconfig}}
	if err := errors.Join(env.Client.Create(ctx, cluster), env.Client.Create(ctx, secret)); err != nil {
		return err
	}

	return each(n, "creating hosts", func(i int) error {
		name := fmt.Sprint("pc-", i)
		errs := []error{createRunningHost(ctx, env.Client, cluster.Name, name), workload.Create(ctx, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})}
		for j := range podsPerForeseenHost {
			template := podTemplate("web")
			pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
			pod.Namespace, pod.Name, pod.Spec.NodeName = metav1.NamespaceDefault, fmt.Sprintf("%s-%d", name, j), name
			if j > 0 {
				pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "web", UID: "web", Controller: new(true)}}
			}
			errs = append(errs, workload.Create(ctx, pod))
		}
		return errors.Join(errs...)
	})
}

func createRunningHost(ctx context.Context, management client.Client, cluster, name string) error {
	sm := environment.ScheduledMachine(cluster, name)
	sm.Spec.Schedule = environment.Window(time.Now().Add(-time.Hour), time.Now().Add(time.Hour))
	if err := management.Create(ctx, sm); err != nil {
		return err
	}

	machine := &clusterv1.Machine{ObjectMeta: metav1.ObjectMeta{Namespace: sm.Namespace, Name: name}, Spec: environment.MachineDeployment(cluster, name, name, 0).Spec.Template.Spec}
	machine.Labels = map[string]string{v1alpha1.ScheduledMachineLabel: name}
	machine.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sm, v1alpha1.GroupVersion.WithKind("ScheduledMachine"))}
	if err := management.Create(ctx, machine); err != nil {
		return err
	}

	machine.Status.NodeRef.Name = name
	sm.Status.MachineRef = &v1alpha1.ObjectReference{APIVersion: clusterv1.GroupVersion.String(), Kind: "Machine", Name: name}
	status.Set(sm, metav1.Condition{Type: v1alpha1.ScheduleActiveCondition, Status: metav1.ConditionTrue, Reason: v1alpha1.InWindowReason})
	return errors.Join(management.Status().Update(ctx, machine), management.Status().Update(ctx, sm))
}
