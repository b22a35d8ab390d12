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
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// completionProgram is the executable that kubectl runs to complete the arguments of the plugin. Users install it as a
// link to the plugin.
const completionProgram = "kubectl_complete-5spot"

// commandArgs returns the arguments for the root command, given the process's arguments.
func commandArgs(argv []string) []string {
	if strings.TrimSuffix(filepath.Base(argv[0]), ".exe") == completionProgram {
		return append([]string{cobra.ShellCompRequestCmd}, argv[1:]...)
	}
	return argv[1:]
}

// completeObjects returns a function that completes NAME, TYPE/NAME and TYPE NAME.
func (p plugin) completeObjects(kinds []schema.GroupVersionKind) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		var candidates []string
		s, prefix := selection{selector: labels.Everything()}, ""
		if len(args) > 0 {
			s.kinds = parseKinds(args[0], kinds)
		}
		if kind, _, hasType := strings.Cut(typed, "/"); hasType {
			if s.kinds, prefix = parseKinds(kind, kinds), kind+"/"; s.kinds == nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
		}
		if management, namespace, err := p.managementReader(); err == nil {
			refs, _ := s.resolve(cmd.Context(), management, namespace) // A shell cannot show errors during completion.
			for _, ref := range refs {
				candidates = append(candidates, prefix+ref.name)
			}
		}
		if s.kinds == nil {
			for _, kind := range kinds {
				candidates = append(candidates, strings.ToLower(kind.Kind)+"/")
			}
		}
		return matchingCompletions(slices.DeleteFunc(candidates, func(c string) bool { return slices.Contains(args, c) }), typed)
	}
}

// completeCluster completes the name of one Cluster.
func (p plugin) completeCluster(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	management, namespace, err := p.managementReader()
	if err != nil || len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	clusters, _ := management.List(cmd.Context(), clusterKind, namespace, labels.Everything())
	var names []string
	for _, cluster := range clusters {
		names = append(names, cluster.GetName())
	}
	return matchingCompletions(names, typed)
}

// completeGlobalFlags enables completion for the values of --context and --namespace.
func (p plugin) completeGlobalFlags(root *cobra.Command) {
	cobra.CheckErr(root.RegisterFlagCompletionFunc("context", func(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		config, _ := p.ToRawKubeConfigLoader().RawConfig()
		return matchingCompletions(slices.Sorted(maps.Keys(config.Contexts)), typed)
	}))
	cobra.CheckErr(root.RegisterFlagCompletionFunc("namespace", func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		var names []string
		if management, _, err := p.managementReader(); err == nil {
			namespaces, _ := management.List(cmd.Context(), corev1.SchemeGroupVersion.WithKind("Namespace"), "", labels.Everything())
			for _, namespace := range namespaces {
				names = append(names, namespace.GetName())
			}
		}
		return matchingCompletions(names, typed)
	}))
}

// matchingCompletions returns the candidates that start with the typed text.
func matchingCompletions(candidates []string, typed string) ([]string, cobra.ShellCompDirective) {
	candidates = slices.DeleteFunc(candidates, func(c string) bool { return !strings.HasPrefix(c, typed) })
	if len(candidates) == 1 && strings.HasSuffix(candidates[0], "/") {
		return candidates, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
	}
	return candidates, cobra.ShellCompDirectiveNoFileComp
}
