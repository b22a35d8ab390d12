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

// Package user is sample client code for the released API. A test compiles it as a separate module.
// Only change it for an intended breaking change.
package user

import (
	"context"
	"io"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/preview"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
)

// Schedule creates a ScheduledMachine for business hours, and reports whether its Machine exists.
func Schedule(ctx context.Context, cfg *rest.Config) (bool, error) {
	c, err := client.New(cfg, client.Options{Scheme: controllers.NewScheme()})
	if err != nil {
		return false, err
	}
	enabled, priority := true, int32(60)
	sm := &v1alpha1.ScheduledMachine{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "batch-worker"},
		Spec: v1alpha1.ScheduledMachineSpec{
			ClusterName: "my-cluster",
			Schedule: v1alpha1.Schedule{
				DaysOfWeek: []string{"mon-fri"},
				HoursOfDay: []string{"9-17"},
				Exceptions: []v1alpha1.Exception{{From: "2026-12-24", To: "2026-12-26", Active: new(bool)}},
				Timezone:   "Europe/Berlin",
				Enabled:    &enabled,
			},
			BootstrapRef:            &v1alpha1.TemplateReference{APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfigTemplate", Name: "workers"},
			InfrastructureSpec:      &v1alpha1.EmbeddedObject{APIVersion: "infrastructure.cluster.x-k8s.io/v1beta2", Kind: "DockerMachine"},
			Version:                 "v1.36.3",
			MachineTemplate:         &v1alpha1.MachineTemplate{Labels: map[string]string{"team": "batch"}},
			Priority:                &priority,
			GracefulShutdownTimeout: "10m",
			NodeTaints:              []v1alpha1.NodeTaint{{Key: "workload", Value: "batch", Effect: "NoSchedule"}},
		},
	}
	if err := c.Create(ctx, sm); err != nil {
		return false, err
	}
	for _, condition := range sm.GetConditions() {
		if condition.Type == v1alpha1.MachineReadyCondition && condition.Reason == v1alpha1.NoMachineReason {
			return false, nil
		}
	}
	return sm.Status.Phase == v1alpha1.PhaseActive && sm.Status.NodeRef != nil, nil
}

// Addon installs Aether in the Clusters that have a label.
func Addon(label string) *v1alpha1.AetherAddon {
	return &v1alpha1.AetherAddon{Spec: v1alpha1.AetherAddonSpec{
		ClusterSelector: metav1.LabelSelector{MatchLabels: map[string]string{label: ""}},
		AetherSpec:      v1alpha1.AetherSpec{DeletionPolicy: v1alpha1.DeletionPolicyOrphan},
	}}
}

// Calendar writes what a ScheduledMachine will do in the next weeks.
func Calendar(w io.Writer, sm *v1alpha1.ScheduledMachine) error {
	p, err := preview.New(sm, time.Now(), "2026-12-24T18:00", 4)
	if err != nil {
		return err
	}
	for _, span := range p.On {
		if _, err := io.WriteString(w, span.From.String()+"\n"); err != nil {
			return err
		}
	}
	p.Text(w, false)
	return p.HTML(w)
}

// Explain describes the pools of a ScheduledPool. It needs methods of a type that only a signature exposes.
func Explain(ctx context.Context, c client.Client, reader live.Reader, sp *v1alpha1.ScheduledPool) (answers []explain.Answer, err error) {
	pools, err := reader.PoolsOf(ctx, sp)
	for _, p := range pools {
		progress, err := p.ReadProgress(ctx, c)
		if err != nil {
			return nil, err
		}
		answers = append(answers, explain.PoolSize(p, progress, explain.Answer{}))
	}
	return answers, err
}

// Run runs the controllers in the user's own manager.
func Run(ctx context.Context, cfg *rest.Config) error {
	mgr, err := ctrl.NewManager(cfg, controllers.ManagerOptions("mine", "default", 10*time.Minute))
	if err != nil {
		return err
	}
	if err := controllers.Setup(ctx, mgr, controllers.Options{
		Name:                          "mine",
		ScheduledMachineConcurrency:   10,
		NodeTaintsConcurrency:         10,
		AetherAddonConcurrency:        10,
		AetherInstallationConcurrency: 10,
		ClusterCacheConcurrency:       10,
		ClusterCacheClientQPS:         20,
		ClusterCacheClientBurst:       40,
		Metrics:                       prometheus.NewRegistry(),
	}); err != nil {
		return err
	}
	return mgr.Start(ctx)
}
