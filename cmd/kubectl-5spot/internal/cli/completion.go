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
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// completeGlobalFlags enables completion for the values of --context and --namespace.
func (f Factory) completeGlobalFlags(root *cobra.Command) {
	cobra.CheckErr(root.RegisterFlagCompletionFunc("context", func(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		config, _ := f.ToRawKubeConfigLoader().RawConfig()
		return MatchingCompletions(slices.Sorted(maps.Keys(config.Contexts)), typed)
	}))
	cobra.CheckErr(root.RegisterFlagCompletionFunc("namespace", func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		return f.CompleteName(cmd.Context(), corev1.SchemeGroupVersion.WithKind("Namespace"), typed)
	}))
}

// CompleteName completes the name of an object in the current namespace, or of a cluster-scoped object.
func (f Factory) CompleteName(ctx context.Context, kind schema.GroupVersionKind, typed string) ([]string, cobra.ShellCompDirective) {
	var names []string
	if management, namespace, err := f.ManagementReader(false); err == nil {
		objects, _ := management.List(ctx, kind, namespace, labels.Everything()) // A shell cannot show errors during completion.
		for _, o := range objects {
			names = append(names, o.GetName())
		}
	}
	return MatchingCompletions(names, typed)
}

// MatchingCompletions returns the candidates that start with the typed text.
func MatchingCompletions(candidates []string, typed string) ([]string, cobra.ShellCompDirective) {
	candidates = slices.DeleteFunc(candidates, func(c string) bool { return !strings.HasPrefix(c, typed) })
	if len(candidates) == 1 && strings.HasSuffix(candidates[0], "/") {
		return candidates, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
	}
	return candidates, cobra.ShellCompDirectiveNoFileComp
}
