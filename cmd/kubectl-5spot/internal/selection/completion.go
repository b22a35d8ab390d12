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
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/cli"
)

// completeObjects returns a function that completes NAME, TYPE/NAME and TYPE NAME.
func completeObjects(f cli.Factory, kinds []schema.GroupVersionKind) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		var candidates []string
		var prefix string
		s := Selection{Selector: labels.Everything()}
		if len(args) > 0 {
			s.Kinds = parseKinds(args[0], kinds)
		}
		if kind, _, hasType := strings.Cut(typed, "/"); hasType {
			prefix = kind + "/"
			s.Kinds = parseKinds(kind, kinds)
			if s.Kinds == nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
		}
		if management, namespace, err := f.ManagementReader(false); err == nil {
			refs, _ := s.list(cmd.Context(), management, namespace) // A shell cannot show errors during completion.
			for _, ref := range refs {
				candidates = append(candidates, prefix+ref.Name)
			}
		}
		if s.Kinds == nil {
			for _, kind := range kinds {
				candidates = append(candidates, strings.ToLower(kind.Kind)+"/")
			}
		}
		return cli.MatchingCompletions(slices.DeleteFunc(candidates, func(c string) bool { return slices.Contains(args, c) }), typed)
	}
}
