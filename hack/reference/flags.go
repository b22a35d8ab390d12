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
	"fmt"
	"os/exec"
	"regexp"
	"strings"
)

// flagHelp matches one flag in --help output: its name, an optional type and its description. The description
// may continue on the following lines, or start there if the binary uses the standard flag package.
var flagHelp = regexp.MustCompile(`(?m)^ +(?:-\w, )?--?([\w.-]+)(?: \S+)?((?: {2,}.*)?(?:\n[ \t]+[^-\s].*)*)$`)

// lineBreak matches a line break within the description of a flag.
var lineBreak = regexp.MustCompile(`\s*\n\s*`)

// defaultSuffix matches the default value at the end of the description of a flag.
var defaultSuffix = regexp.MustCompile(` \(default (.*)\)$`)

// flagsPage returns the flag reference, which it builds from the --help output of each binary and subcommand.
func flagsPage() (string, error) {
	page := &strings.Builder{}
	page.WriteString(`# Flags

This page lists the command-line flags of each binary. If you install with clusterctl, set the common manager flags through
[variables](../operations/configuration.md#clusterctl-variables).
`)
	for _, program := range []struct{ name, dir string }{
		{"manager", "."},
		{"aether-agent", "./agent/cmd/aether-agent"},
		{"aether-guard", "./agent/cmd/aether-guard"},
		{"kubectl 5spot", "./cmd/kubectl-5spot"},
	} {
		if err := writeFlags(page, program.name, "run", program.dir); err != nil {
			return "", err
		}
	}
	return page.String(), nil
}

// writeFlags writes a table of a program's flags, and one for each of its commands.
func writeFlags(page *strings.Builder, program string, run ...string) error {
	output, err := exec.Command("go", append(run, "--help")...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("running %s --help: %w: %s", program, err, output)
	}
	// Global flags are listed only for the root command.
	help, _, _ := strings.Cut(string(output), "\nGlobal Flags:")
	fmt.Fprintf(page, "\n## %s\n\n", program)
	page.WriteString(header("Flag", "Default", "Description"))
	for _, found := range flagHelp.FindAllStringSubmatch(help, -1) {
		name, description, value := found[1], lineBreak.ReplaceAllString(strings.TrimSpace(found[2]), "<br>"), ""
		if suffix := defaultSuffix.FindStringSubmatch(description); suffix != nil {
			value = "`" + strings.Trim(suffix[1], `"`) + "`"
			description = strings.TrimSuffix(description, suffix[0])
		}
		page.WriteString(row("`--"+name+"`", value, sentence(description)))
	}
	_, commands, _ := strings.Cut(help, "\nAvailable Commands:\n")
	commands, _, _ = strings.Cut(commands, "\n\n")
	for line := range strings.Lines(commands) {
		if command := strings.Fields(line)[0]; command != "help" {
			if err := writeFlags(page, program+" "+command, append(run, command)...); err != nil {
				return err
			}
		}
	}
	return nil
}
