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

package cli

import (
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/plugintest"
)

func TestParseOverrideDuration(t *testing.T) {
	for text, hours := range map[string]float64{"1.5h": 1.5, "2d": 48, "1d12h": 36, "1w": 168, "0s": 0, "0d": 0, "-1h": 0, "5ms": 0, "2": 0, "": 0, "999999d": 0} {
		if got, err := ParseDuration(text); got.Hours() != hours || (err != nil) != (hours == 0) {
			t.Errorf("%q: got %s, %v", text, got, err)
		}
	}
}

// client-go uses the ServiceAccount of a Pod only if the flags leave its default configuration unchanged.
func TestPluginWithoutKubeconfigKeepsTheDefaultConfiguration(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("KUBECONFIG", plugintest.WriteFile(t, ""))
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	loader := NewFactory(&pflag.FlagSet{}).ToRawKubeConfigLoader()
	cfg, err := loader.ClientConfig()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(loader.ConfigAccess().(clientcmd.ClientConfigLoader).IsDefaultConfig(cfg)).To(BeTrue())
}
