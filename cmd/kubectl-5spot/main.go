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
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // Registers the same auth providers as kubectl, such as oidc.
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/version"
)

func main() {
	log.SetLogger(logr.Discard()) // Keep controller-runtime logs out of the command's output.
	root := newCommand()
	root.SetArgs(commandArgs(os.Args))
	// Keep the default signal handling so that Ctrl-C exits immediately. There is nothing to clean up, and some
	// blocking calls ignore context cancellation.
	if err := root.Execute(); errors.Is(err, errUnhealthy) {
		os.Exit(exitUnhealthy) // The output has the details.
	} else if err != nil {
		fmt.Fprintln(os.Stderr, "error:", withoutControlCharacters(err.Error()))
		os.Exit(1)
	}
}

// withoutControlCharacters replaces the characters that a terminal would interpret. Messages can quote files and objects.
func withoutControlCharacters(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

// defaultRequestTimeout is the default of --request-timeout. It replaces the default of kubectl, which waits
// indefinitely.
const defaultRequestTimeout = "15s"

// plugin holds the standard kubectl flags that all subcommands share.
type plugin struct {
	*genericclioptions.ConfigFlags
	// requestTimeout is the value of --request-timeout.
	requestTimeout *string
}

// newPlugin registers the standard kubectl flags.
func newPlugin(flags *pflag.FlagSet) plugin {
	p := plugin{ConfigFlags: genericclioptions.NewConfigFlags(true), requestTimeout: new(defaultRequestTimeout)}
	p.Timeout = p.requestTimeout
	p.AddFlags(flags)
	// With a timeout, client-go would not fall back to the ServiceAccount of a Pod, such as that of a CI job.
	p.Timeout = nil
	return p
}

func newCommand() *cobra.Command {
	root := &cobra.Command{
		Use:         "kubectl-5spot",
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl 5spot"},
		Short:       "Preview, troubleshoot, book, start, stop and pause ScheduledMachines and ScheduledPools",
		Long: "Preview when ScheduledMachines and ScheduledPools run, explain the state of their Machines and taints,\nand book, start, stop or pause them temporarily.\n\n" +
			"The plugin uses your own RBAC permissions. Select the management cluster with the same flags as in kubectl.",
		Example: "  kubectl 5spot status --all-namespaces\n  kubectl 5spot preview -f machine.yaml\n  kubectl 5spot explain dev-1\n  kubectl 5spot nodes --all-namespaces\n" +
			"  kubectl 5spot book dev-1 --for 3h\n  kubectl 5spot start batch-worker --until 22:00",
		Version:           version.Get().Version,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
		// main prints the error, so cobra must not print it as well.
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	p := newPlugin(root.PersistentFlags())
	root.PersistentFlags().VisitAll(func(f *pflag.Flag) {
		f.Hidden = !slices.Contains([]string{"context", "kubeconfig", "namespace"}, f.Name) // `kubectl options` documents the hidden flags.
	})
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		return fmt.Errorf("%w: see `%s --help`", err, cmd.CommandPath())
	})
	root.AddCommand(p.previewCommand(), p.explainCommand(), p.nodesCommand(), p.startCommand(), p.stopCommand(), p.resumeCommand(), p.holidaysCommand())
	root.AddCommand(p.pauseCommand(), p.unpauseCommand(), p.uninstallCommand())
	root.AddCommand(p.bookCommand(), p.statusCommand(), p.convertCommand(), versionCommand())
	for _, cmd := range root.Commands() { // On the root command, -v is short for --version.
		addVerbosityFlag(cmd)
	}
	p.completeGlobalFlags(root)
	return root
}

// maxVerbosity is the highest log level without response bodies, which would include kubeconfig Secrets.
const maxVerbosity = 7

// addVerbosityFlag adds kubectl's -v.
func addVerbosityFlag(cmd *cobra.Command) {
	cmd.Flags().FuncP("v", "v", "Log `level`; 6 logs each API request", func(value string) error {
		level, err := strconv.Atoi(value)
		if err != nil {
			return errors.New("use a number, such as 6")
		}
		return new(klog.Level).Set(strconv.Itoa(min(level, maxVerbosity))) // Set changes the global level.
	})
}

func versionCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:               "version",
		Short:             "Print the version of the plugin",
		Example:           "  kubectl 5spot version -o json",
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	output := addOutputFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if output.structured() {
			return output.print(cmd.OutOrStdout(), map[string]string{"version": version.Get().Version, "timezoneRules": timezone.Version()})
		}
		fmt.Fprint(cmd.OutOrStdout(), version.Line(cmd.Root().DisplayName()))
		return nil
	}
	return cmd
}

// managementReader returns a reader for the cluster that the kubectl flags select, and the selected namespace.
func (p plugin) managementReader() (live.Reader, string, error) {
	namespace, _, err := p.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return live.Reader{}, "", err
	}
	cfg, err := p.managementConfig()
	if err != nil {
		return live.Reader{}, namespace, err
	}
	reader, err := live.NewReader(cfg)
	return reader, namespace, err
}

// managementClient returns a client for the cluster that the kubectl flags select. dryRun is the value of --dry-run.
func (p plugin) managementClient(dryRun string) (client.Client, error) {
	cfg, err := p.managementConfig()
	if err != nil {
		return nil, err
	}
	scheme := runtime.NewScheme()
	kinds := runtime.NewSchemeBuilder(appsv1.AddToScheme, coordinationv1.AddToScheme, clusterv1.AddToScheme, v1alpha1.AddToScheme)
	if err := kinds.AddToScheme(scheme); err != nil {
		return nil, err
	}
	return client.New(cfg, client.Options{Scheme: scheme, DryRun: new(dryRun == dryRunServer)})
}

// managementConfig returns the client configuration for the cluster that the kubectl flags select.
func (p plugin) managementConfig() (*rest.Config, error) {
	cfg, err := p.ToRESTConfig()
	if err != nil {
		return nil, err
	}
	cfg.Timeout, err = clientcmd.ParseTimeout(cmp.Or(*p.requestTimeout, "0"))
	if err != nil {
		return nil, fmt.Errorf("--request-timeout: %w", err)
	}
	cfg.QPS = -1 // The default of 5 requests per second would slow down commands that select many objects.
	return cfg, nil
}
