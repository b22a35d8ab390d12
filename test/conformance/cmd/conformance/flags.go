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
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/conformance/internal/check"
)

const usage = "make conformance ARGS='--kubeconfig FILE --machine-deployment NAME'"

// parseFlags returns the options of the command line. For --help, it prints the usage and returns flag.ErrHelp.
func parseFlags(args []string) (check.Options, error) {
	var options check.Options
	flags := flag.NewFlagSet("conformance", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	kubeconfig := flags.String("kubeconfig", "", "Kubeconfig `file` of the management cluster. Required: $KUBECONFIG and ~/.kube/config are never used by default")
	contextName := flags.String("context", "", "Context in that file (default: its current context)")
	workload := flags.String("workload-kubeconfig", "", "Kubeconfig `file` of the workload cluster (default: the Cluster's kubeconfig Secret)")
	flags.StringVar(&options.Namespace, "namespace", "", "Namespace of the MachineDeployment (default: the namespace of the context)")
	flags.StringVar(&options.MachineDeployment, "machine-deployment", "", "The `name` of a working MachineDeployment, whose templates the test uses. Required")
	flags.DurationVar(&options.Timeout, "timeout", check.DefaultTimeout, "Limit for each wait, such as the wait for a new Node")

	err := flags.Parse(args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Printf("Usage: %s\n\n", usage)
		flags.SetOutput(os.Stdout)
		flags.PrintDefaults()
		return options, err
	case err != nil:
		return options, fmt.Errorf("%w: list the flags with ARGS=--help", err)
	case flags.NArg() > 0:
		return options, fmt.Errorf("unexpected argument %q: run %s", flags.Arg(0), usage)
	case *kubeconfig == "":
		return options, fmt.Errorf("--kubeconfig is required, because this test never uses your default cluster: run %s", usage)
	case options.MachineDeployment == "":
		return options, errors.New("--machine-deployment is required: choose a working pool from `kubectl get machinedeployments`")
	case options.Timeout <= 0:
		return options, errors.New("--timeout must be positive, such as 30m")
	}

	management, err := loadKubeconfig(*kubeconfig, *contextName)
	if err != nil {
		return options, fmt.Errorf("--kubeconfig %s: %w", *kubeconfig, err)
	}
	options.Management = management.config
	options.Kubeconfig = management.path
	options.Context = management.context
	if options.Namespace == "" {
		options.Namespace = management.namespace
	}
	if *workload != "" {
		loaded, err := loadKubeconfig(*workload, "")
		if err != nil {
			return options, fmt.Errorf("--workload-kubeconfig %s: %w", *workload, err)
		}
		options.Workload = loaded.config
	}
	return options, nil
}

// target is one context of a kubeconfig file.
type target struct {
	config                   *rest.Config
	path, context, namespace string
}

// loadKubeconfig reads only the given file. The usual loader falls back to the cluster in which it runs.
func loadKubeconfig(path, contextName string) (target, error) {
	file, err := clientcmd.LoadFromFile(path)
	if err != nil {
		return target{}, fmt.Errorf("cannot read it as a kubeconfig: %w", err)
	}
	if err := clientcmd.ResolveLocalPaths(file); err != nil {
		return target{}, err
	}
	if contextName == "" {
		contextName = file.CurrentContext
	}
	if file.Contexts[contextName] == nil {
		return target{}, fmt.Errorf("the file has no context %q: choose one from `kubectl config get-contexts --kubeconfig %s`", contextName, check.QuoteForShell(path))
	}
	loader := clientcmd.NewNonInteractiveClientConfig(*file, contextName, &clientcmd.ConfigOverrides{}, nil)
	config, err := loader.ClientConfig()
	if err != nil {
		return target{}, err
	}
	namespace, _, err := loader.Namespace()
	if err != nil {
		return target{}, err
	}
	path, err = filepath.Abs(path)
	return target{config: config, path: path, context: contextName, namespace: namespace}, err
}
