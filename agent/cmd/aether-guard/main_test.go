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
	"flag"
	"os"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// Users pass these flags in their manifests and patches.
func TestFlagsKeepTheirNamesAndDefaults(t *testing.T) {
	flags := map[string]string{}
	(&options{}).flags().VisitAll(func(f *flag.Flag) { flags[f.Name] = f.DefValue })
	NewWithT(t).Expect(flags).To(Equal(map[string]string{
		"log-level": "INFO", "max-closed": "100%", "metrics-bind-address": ":8080", "version": "false",
	}))
}

func TestRunOnlyWaitsInCanaryPod(t *testing.T) {
	t.Setenv(agent.CanaryEnv, "true")
	t.Setenv("KUBECONFIG", os.DevNull)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	synctest.Test(t, func(t *testing.T) {
		g, result := NewWithT(t), make(chan error, 1)
		ctx, cancel := context.WithCancel(t.Context())
		go func() { result <- run(ctx, options{}) }()
		synctest.Wait()
		g.Expect(result).To(BeEmpty())
		cancel()
		g.Expect(<-result).To(Succeed())
	})
}
