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

// Command kubectl-5spot implements the `kubectl 5spot` plugin. It previews schedules, explains the state of
// Machines and taints, and temporarily starts or stops ScheduledMachines.
package main

import (
	"fmt"
	"os"
	"slices"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/version"
)

func main() {
	log.SetLogger(logr.Discard()) // Keep controller-runtime logs out of the command's output.
	// Keep the default signal handling so that Ctrl-C exits immediately. There is nothing to clean up, and some
	// blocking calls ignore context cancellation.
	if err := newCommand().Execute(); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// defaultRequestTimeout is the default of --request-timeout. It replaces the default of kubectl, which waits
// indefinitely.
const defaultRequestTimeout = "15s"

// plugin holds the standard kubectl flags that all subcommands share.
type plugin struct{ *genericclioptions.ConfigFlags }

func newCommand() *cobra.Command {
	p := plugin{genericclioptions.NewConfigFlags(true)}
	*p.Timeout = defaultRequestTimeout
	root := &cobra.Command{
		Use:         "kubectl-5spot",
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl 5spot"},
		Short:       "Preview, troubleshoot, start and stop ScheduledMachines",
		Long: "Preview when ScheduledMachines run, explain the state of their Machines and taints, and start or stop them temporarily.\n\n" +
			"The plugin uses your own RBAC permissions. Select the management cluster with the same flags as in kubectl.",
		Example: "  kubectl 5spot preview -f machine.yaml\n  kubectl 5spot explain batch-worker\n  kubectl 5spot nodes --all-namespaces\n" +
			"  kubectl 5spot start batch-worker --until 22:00",
		Version:           version.Get().Version,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
		// main prints the error, so cobra must not print it as well.
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	p.AddFlags(root.PersistentFlags())
	root.PersistentFlags().VisitAll(func(f *pflag.Flag) {
		f.Hidden = !slices.Contains([]string{"context", "kubeconfig", "namespace"}, f.Name) // `kubectl options` documents the hidden flags.
	})
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		return fmt.Errorf("%w: see `%s --help`", err, cmd.CommandPath())
	})
	root.AddCommand(p.previewCommand(), p.explainCommand(), p.nodesCommand(), p.startCommand(), p.stopCommand(), p.resumeCommand(), p.holidaysCommand(), p.convertCommand())
	return root
}

// managementReader returns a reader for the cluster that the kubectl flags select, and the selected namespace.
func (p plugin) managementReader() (live.Reader, string, error) {
	namespace, _, err := p.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return live.Reader{}, "", err
	}
	cfg, err := p.ToRESTConfig()
	if err != nil {
		return live.Reader{}, namespace, err
	}
	reader, err := live.NewReader(cfg)
	return reader, namespace, err
}
