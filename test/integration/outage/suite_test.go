//go:build periodic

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

// Package outage_test tests taint management while a workload cluster is down, hangs, rejects the credentials or
// denies permissions. Its ScheduledMachines must report the problem and recover without a manager restart. Other
// clusters must be unaffected.
package outage_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// workers is the number of Nodes that the manager taints concurrently. A failing cluster has more pending changes than that.
const (
	workers = 10
	many    = workers + 4
)

var (
	env *environment.Environment
	// well is the healthy workload cluster. Several Clusters point to its API server, each with its own credentials.
	well, dead, hung *environment.Workload
	manager          *process.Process
	ctx              context.Context
)

func TestOutage(t *testing.T) { expectations.Run(t, "Workload cluster outages") }

var _ = BeforeSuite(func() {
	// Specs poll dozens of objects for minutes.
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	ctx, env = expectations.Start(environment.Options{ControllerManager: true, CoreUnlimited: true})
	var err error
	for name, w := range map[string]**environment.Workload{"well": &well, "dead": &dead, "hung": &hung} {
		*w, err = env.AddWorkload(ctx, name, controlplane.Options{Audit: true})
		Expect(err).NotTo(HaveOccurred())
	}
	// Run the real binary with verbose logging.
	manager, err = env.StartManagerProcess(ctx, nil, "--v=5", fmt.Sprintf("--nodetaints-concurrency=%d", workers))
	Expect(err).NotTo(HaveOccurred())
})

// create creates the ScheduledMachines NAME-0, NAME-1 and so on in a Cluster, with one taint each.
func create(cluster, name string, n int) []*v1alpha1.ScheduledMachine {
	GinkgoHelper()
	var sms []*v1alpha1.ScheduledMachine
	for i := range n {
		sm := environment.ScheduledMachine(cluster, fmt.Sprintf("%s-%d", name, i), environment.Taints("state=before:NoSchedule"))
		Expect(env.Client.Create(ctx, sm)).To(Succeed())
		sms = append(sms, sm)
	}
	return sms
}

// change sets a new value for the taint of each ScheduledMachine.
func change(value string, sms ...*v1alpha1.ScheduledMachine) {
	GinkgoHelper()
	for _, sm := range sms {
		expectations.Edit(ctx, env.Client, sm, environment.Taints("state="+value+":NoSchedule"))
	}
}

// tainted returns the distinct NodeTainted conditions of the ScheduledMachines.
func tainted(sms ...*v1alpha1.ScheduledMachine) func(Gomega) []string {
	return func(g Gomega) []string {
		var all []string
		for _, sm := range sms {
			if c := expectations.Condition(ctx, env.Client, sm, v1alpha1.NodeTaintedCondition)(g); !slices.Contains(all, c) {
				all = append(all, c)
			}
		}
		return all
	}
}

// message returns the message of the NodeTainted condition.
func message(sm *v1alpha1.ScheduledMachine) func(Gomega) string {
	return expectations.Message(ctx, env.Client, sm, v1alpha1.NodeTaintedCondition)
}

// applied reports whether each ScheduledMachine's Node has the taint with the given value.
func applied(w *environment.Workload, value string, sms ...*v1alpha1.ScheduledMachine) func() (bool, error) {
	return func() (bool, error) {
		for _, sm := range sms {
			n, err := node(w, sm.Name)
			if err != nil || !slices.Contains(environment.TaintTexts(n), "state="+value+":NoSchedule") {
				return false, client.IgnoreNotFound(err)
			}
		}
		return true, nil
	}
}

// secrets collects the credentials that must never be logged.
var secrets []string

// remember adds the credentials of a kubeconfig to secrets.
func remember(kubeconfig []byte) {
	GinkgoHelper()
	cfg, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	Expect(err).NotTo(HaveOccurred())
	if cfg.BearerToken != "" {
		secrets = append(secrets, cfg.BearerToken)
	}
	if len(cfg.KeyData) > 0 {
		// Look for the key in base64, as the kubeconfig has it, and for one line of its PEM form.
		secrets = append(secrets, base64.StdEncoding.EncodeToString(cfg.KeyData), strings.Split(string(cfg.KeyData), "\n")[1])
	}
}

func managerLog() string {
	GinkgoHelper()
	data, err := os.ReadFile(manager.LogPath())
	Expect(err).NotTo(HaveOccurred())
	return string(data)
}
