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

// Command classvariables writes the definition of the variable nodeTaints into the ClusterClasses of this repository.
package main

import (
	"fmt"
	"os"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/variables/definitions"
)

var classes = []string{
	"examples/clusterclass.yaml",
	"templates/clusterclass-nodetaints.yaml",
	"templates/clusterclass-nodetaints-aws.yaml",
	"test/pkg/infrastructure/templates/clusterclass-nodetaints.yaml",
}

// The definition replaces the lines between these markers.
const (
	begin = "  # Start of nodeTaints, which make generate derives from the ScheduledMachine API.\n"
	end   = "  # End of nodeTaints.\n"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "classvariables:", err)
		os.Exit(1)
	}
}

func run() error {
	list, err := yaml.Marshal([]any{definitions.NodeTaints()})
	if err != nil {
		return err
	}
	var indented strings.Builder
	for line := range strings.Lines(string(list)) {
		indented.WriteString("  " + line)
	}
	for _, file := range classes {
		if err := replaceDefinition(file, indented.String()); err != nil {
			return err
		}
	}
	return nil
}

func replaceDefinition(file, definition string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	before, rest, _ := strings.Cut(string(text), begin)
	_, after, found := strings.Cut(rest, end)
	if !found {
		return fmt.Errorf("%s lacks the markers of the variable: add %q before it and %q after it", file, begin, end)
	}
	return os.WriteFile(file, []byte(before+begin+definition+end+after), 0o600)
}
