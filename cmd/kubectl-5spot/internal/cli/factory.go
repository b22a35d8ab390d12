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

// Package cli has what every command gets: the clients, the common flags, the output formats and the exit codes.
package cli

import (
	"cmp"
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/clock"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
)

// defaultRequestTimeout is the default of --request-timeout. It replaces the default of kubectl, which waits
// indefinitely.
const defaultRequestTimeout = "15s"

// Factory creates clients from the standard kubectl flags, which all commands share.
type Factory struct {
	*genericclioptions.ConfigFlags
	// Clock gives the present time, which a command reads once, and paces the count of its writes.
	Clock clock.WithTicker
	// requestTimeout is the value of --request-timeout.
	requestTimeout *string
}

// NewFactory registers the standard kubectl flags.
func NewFactory(flags *pflag.FlagSet) Factory {
	f := Factory{ConfigFlags: genericclioptions.NewConfigFlags(true), Clock: clock.RealClock{}, requestTimeout: new(defaultRequestTimeout)}
	f.Timeout = f.requestTimeout
	f.ClusterName = nil // --cluster names a Cluster, and not an entry of the kubeconfig as in kubectl.
	f.AddFlags(flags)
	// With a timeout, client-go would not fall back to the ServiceAccount of a Pod, such as that of a CI job.
	f.Timeout = nil
	return f
}

// Connect returns the command's snapshot of the cluster that the kubectl flags select, and the selected namespace. The
// snapshot has begun to read what the command needs, and writes its warnings to standard error.
func (f Factory) Connect(cmd *cobra.Command, allNamespaces bool, needs live.Needs) (live.Reader, string, error) {
	management, namespace, err := f.ManagementReader(allNamespaces)
	if err != nil {
		return live.Reader{}, "", err
	}
	return management.WithWarnings(cmd.ErrOrStderr()), namespace, management.Load(cmd.Context(), needs)
}

// ManagementReader is like [Factory.Connect], but sends no request. It serves shell completion, which reads one kind, and
// commands that also work without a cluster.
func (f Factory) ManagementReader(allNamespaces bool) (live.Reader, string, error) {
	namespace, _, err := f.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return live.Reader{}, "", err
	}

	cfg, err := f.ManagementConfig()
	if err != nil {
		return live.Reader{}, namespace, err
	}

	c, err := kinds.NewClient(cfg)
	if allNamespaces {
		return live.NewReader(c, metav1.NamespaceAll), namespace, err
	}
	return live.NewReader(c, namespace), namespace, err
}

// ManagementConfig returns the client configuration for the cluster that the kubectl flags select.
func (f Factory) ManagementConfig() (*rest.Config, error) {
	cfg, err := f.ToRESTConfig()
	if err != nil {
		return nil, err
	}
	cfg.Timeout, err = clientcmd.ParseTimeout(cmp.Or(*f.requestTimeout, "0"))
	if err != nil {
		return nil, fmt.Errorf("--request-timeout: %w", err)
	}
	cfg.QPS = -1 // The default of 5 requests per second would slow down commands that select many objects.
	return cfg, nil
}
