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

package selection

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/kinds"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/shell"
)

// ParseOrRedirect is like [Flags.Parse]. If the command does not accept the kind of an object, the error names a command
// that shows the object. That command can select more objects, so a command that changes objects must not call it.
func (f Flags) ParseOrRedirect(cmd *cobra.Command, args []string) (Selection, error) {
	s, err := f.Parse(args)
	if err == nil || f.HasSelector() || s.AllNamespaces {
		return s, err
	}

	refs, _ := ParseRefs(args, kinds.Printed...) // If the arguments have another fault, err describes it.
	for _, ref := range refs {
		if !ref.Kind.Empty() && !slices.Contains(f.Kinds, ref.Kind) {
			return s, fmt.Errorf("%s does not accept the kind %s: run `%s`", cmd.Name(), ref.Kind.Kind, commandThatShows(cmd, ref))
		}
	}
	return s, err
}

// commandThatShows returns the command line for an object whose kind cmd does not accept.
func commandThatShows(cmd *cobra.Command, ref Ref) string {
	var line string
	switch ref.Kind {
	case kinds.AetherAddon:
		line = "kubectl describe aetheraddon " + ref.Name
	case kinds.AetherInstallation: // It has the name of its Cluster.
		line = "kubectl 5spot " + cmd.Name() + " " + Ref{Kind: kinds.Cluster, Name: ref.Name}.Argument()
	default:
		line = "kubectl 5spot explain " + ref.Argument()
	}

	// The command must read the same namespace of the same cluster.
	for _, flag := range []struct{ name, prefix string }{{"namespace", " -n "}, {"context", " --context "}, {"kubeconfig", " --kubeconfig "}} {
		if cmd.Flags().Changed(flag.name) {
			line += flag.prefix + shell.Quote(cmd.Flag(flag.name).Value.String())
		}
	}
	return line
}
