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
	"slices"
	"strings"
)

// flagHelp matches one flag in --help output: its name, an optional type and its description. The description
// may continue on the following lines, or start there if the binary uses the standard flag package.
var flagHelp = regexp.MustCompile(`(?m)^ +(?:-\w, )?--?([\w.-]+)(?: \S+)?((?: {2,}.*)?(?:\n[ \t]+[^-\s].*)*)$`)

// lineBreak matches a line break within the description of a flag.
var lineBreak = regexp.MustCompile(`\s*\n\s*`)

// defaultSuffix matches the default value at the end of the description of a flag.
var defaultSuffix = regexp.MustCompile(` \(default (.*)\)$`)

// libraryFlag matches the names of the flags of Kubernetes' libraries whose long descriptions the page leaves to the help.
var libraryFlag = regexp.MustCompile(`^(tls|log-json|log-text)-`)

// flag is a row of the reference.
type flag struct{ name, value, description string }

func (f flag) cells() []string {
	return []string{"`--" + f.name + "`", f.value, f.description}
}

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
		flags, commands, err := readHelp(program.dir)
		if err != nil {
			return "", err
		}
		fmt.Fprintf(page, "\n## %s\n\n%s", program.name, header("Flag", "Default", "Description"))
		for _, f := range flags {
			page.WriteString(row(f.cells()...))
		}
		if len(commands) > 0 {
			if err := writeCommandFlags(page, program.name, program.dir, commands); err != nil {
				return "", err
			}
		}
	}
	return page.String(), nil
}

// writeCommandFlags writes one table for all commands of a program, in which commands share the row of a flag with the
// same default. doctest.Rows expands such a row to one for each command. The descriptions are left to each command's help.
func writeCommandFlags(page *strings.Builder, program, dir string, commands []string) error {
	var all []flag
	commandsOf := map[flag][]string{}
	for _, command := range commands {
		flags, _, err := readHelp(dir, command)
		if err != nil {
			return err
		}
		for _, f := range flags {
			f.description = ""
			if commandsOf[f] == nil {
				all = append(all, f)
			}
			commandsOf[f] = append(commandsOf[f], command)
		}
	}
	slices.SortStableFunc(all, func(a, b flag) int { return strings.Compare(a.name, b.name) })

	fmt.Fprintf(page, "\n### Flags of the commands\n\nIn the [plugin](kubectl.md), `%s COMMAND --help` describes these flags.\n\n", program)
	fmt.Fprintf(page, "<!-- table-id: %s COMMAND -->\n\n%s", program, header("Flag", "Default", "Commands"))
	for _, f := range all {
		page.WriteString(row("`--"+f.name+"`", f.value, strings.Join(commandsOf[f], ", ")))
	}
	return nil
}

// readHelp returns the flags and the subcommands in the help of the program in dir, or of one of its commands.
func readHelp(dir string, command ...string) (flags []flag, commands []string, err error) {
	args := slices.Concat([]string{"run", dir}, command, []string{"--help"})
	output, err := exec.Command("go", args...).CombinedOutput()
	if err != nil {
		return nil, nil, fmt.Errorf("running go %s: %w: %s", strings.Join(args, " "), err, output)
	}

	// Global flags are listed only for the root command.
	help, _, _ := strings.Cut(string(output), "\nGlobal Flags:")
	for _, found := range flagHelp.FindAllStringSubmatch(help, -1) {
		name, description, value := found[1], lineBreak.ReplaceAllString(strings.TrimSpace(found[2]), "<br>"), ""
		if suffix := defaultSuffix.FindStringSubmatch(description); suffix != nil {
			value = "`" + strings.Trim(suffix[1], `"`) + "`"
			description = strings.TrimSuffix(description, suffix[0])
		}
		if libraryFlag.MatchString(name) {
			description = "See `--help`"
		}
		flags = append(flags, flag{name, value, sentence(description)})
	}

	_, list, _ := strings.Cut(help, "\nAvailable Commands:\n")
	list, _, _ = strings.Cut(list, "\n\n")
	for line := range strings.Lines(list) {
		if name := strings.Fields(line)[0]; name != "help" {
			commands = append(commands, name)
		}
	}
	return flags, commands, nil
}
