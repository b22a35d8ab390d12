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

// Package convert implements `kubectl 5spot convert`, which converts manifests of FINOS 5-Spot.
package convert

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/printers"
	"k8s.io/cli-runtime/pkg/resource"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/manifest"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

// NewCommand returns the convert command.
func NewCommand(cli.Factory) *cobra.Command {
	var files []string
	cmd := &cobra.Command{
		Use:   "convert -f FILE",
		Short: "Convert manifests of FINOS 5-Spot for this provider",
		Long: "Convert ScheduledMachines (v1alpha1 and v1beta1), TimeBasedSpotSchedules and CapitalMarketsSchedules of FINOS 5-Spot, and print the result. " +
			"Other objects are printed unchanged. The command needs no cluster.\n\n" +
			"Both kinds of schedules become SharedSchedules. Each schedule gets whenDisabled: Stop, and one without days, hours or sessions is disabled. " +
			"closeHour is the last active hour, so closeHour: 13 becomes an exception that starts at 14:00. " +
			"kubeconfigSecretRef, status, finalizers, owner references and YAML comments are removed.\n\n" +
			"If an object uses a feature that this provider lacks, the command prints no manifests, and names the object and the alternative.",
		Example: "  kubectl 5spot convert -f machines.yaml -f schedules.yaml > converted.yaml\n" +
			"  kubectl get scheduledmachines -A -o yaml | kubectl 5spot convert -f -",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 || len(files) == 0 {
				return errors.New("specify the manifests with -f FILE, or use -f - for standard input")
			}
			return nil
		},
	}

	manifest.AddFilenameFlag(cmd, &files)
	output := cli.AddOutputFlag(cmd, "yaml")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		objects, err := convertFiles(cmd, files)
		if err != nil {
			return err
		}
		if output.Structured() {
			return cli.PrintItems(output, cmd.OutOrStdout(), objects, false)
		}
		printer := &printers.YAMLPrinter{}
		for _, object := range objects {
			if err := printer.PrintObj(object, cmd.OutOrStdout()); err != nil {
				return err
			}
		}
		return nil
	}
	return cmd
}

// convertFiles returns the converted objects of the files, and prints warnings.
func convertFiles(cmd *cobra.Command, files []string) ([]*unstructured.Unstructured, error) {
	infos, err := manifest.ReadObjects(cmd, files)
	if err != nil {
		return nil, err
	}
	if len(infos) == 0 {
		return nil, errors.New("the input has no objects: if it comes from kubectl get, check the namespace or add --all-namespaces")
	}

	objects := lists.Map(infos, func(info *resource.Info) *unstructured.Unstructured { return info.Object.(*unstructured.Unstructured) })
	warnings, err := Objects(objects, validateConverted)
	for _, warning := range warnings {
		cmd.PrintErrln("Warning:", printable.Text(warning))
	}
	return objects, err
}

// validateConverted returns the errors that the API server would report for a ScheduledMachine or SharedSchedule.
func validateConverted(object *unstructured.Unstructured) (err error) {
	object = object.DeepCopy()
	object.SetNamespace(cmp.Or(object.GetNamespace(), metav1.NamespaceDefault))
	if object.GetKind() == kinds.SharedSchedule.Kind {
		_, err = manifest.DecodeSharedSchedule(object)
	} else {
		_, err = manifest.DecodeScheduledMachine(object)
	}
	if err != nil {
		return fmt.Errorf("the converted %s is invalid: %w", object.GetKind(), err)
	}
	return nil
}
