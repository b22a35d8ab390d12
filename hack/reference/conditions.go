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
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// constantPackages are the packages that declare condition types, condition reasons or Event reasons.
var constantPackages = []string{"api/v1alpha1", "controllers/machine/remotemachines", "controllers/scheduledpool/pooltaints", "internal/aether", "controllers/nodes/leftnodes", "internal/pool", "internal/pool/sizing", "internal/process/policies", "exp/extension", "agent", "agent/guard/replica"}

// documentedName matches the names of the constants that the page must list.
var documentedName = regexp.MustCompile(`^[A-Z]\w*(Condition|Reason|Event)$`)

// sectionHeading matches the heading with which the text of a section can start.
var sectionHeading = regexp.MustCompile(`^#+ (.*)`)

// aboutMessage matches a sentence that only says that the message has the details, which the introduction says of all.
// A sentence about specific details matches only at the end of a description, because a later sentence can refer to it.
var aboutMessage = regexp.MustCompile(` The message ((contains|quotes|gives|has) the (error|cause|reason|remedy)\.|(describes|explains|lists|names) [\w ]+\.$)`)

// constant is a condition type, a condition reason or an Event reason. Its name is qualified with the
// package name, unless it is declared in v1alpha1.
type constant struct{ name, value, description string }

// conditionsPage returns the reference of conditions and Events. conditionSections defines its layout, and the
// descriptions are the doc comments of the constants. A constant is described only in its first table.
// It fails if a constant appears in no section.
func conditionsPage() (string, error) {
	blocks, err := readConstantBlocks()
	if err != nil {
		return "", err
	}
	byName, blockOf := map[string]constant{}, map[string][]string{}
	for _, block := range blocks {
		names := make([]string, len(block))
		for i, c := range block {
			names[i], byName[c.name], blockOf[c.name] = c.name, c, names
		}
	}
	unlisted, page := maps.Clone(byName), &strings.Builder{}
	heading, describedUnder := "", map[string]string{}
	for _, s := range conditionSections {
		if found := sectionHeading.FindStringSubmatch(s.text); found != nil {
			heading = found[1]
		}
		fmt.Fprintf(page, "%s\n\n", s.text)
		if s.block != "" && blockOf[s.block] == nil {
			return "", fmt.Errorf("conditionSections refers to the unknown constant %s", s.block)
		}
		names := slices.Concat(blockOf[s.block], s.add)
		names = slices.DeleteFunc(names, func(name string) bool { return slices.Contains(s.omit, name) })
		if len(names) == 0 {
			continue
		}
		fmt.Fprintf(page, "<!-- table-id: %s -->\n\n%s", s.id, header("Name", "Description"))
		for _, name := range names {
			c, found := byName[name]
			if !found {
				return "", fmt.Errorf("conditionSections refers to the unknown constant %s", name)
			}
			delete(unlisted, name)
			if first, isRepeated := describedUnder[name]; isRepeated {
				c.description = fmt.Sprintf("See [%s](#%s).", first, strings.NewReplacer(" ", "-", ",", "").Replace(strings.ToLower(first)))
			} else {
				describedUnder[name] = heading
			}
			page.WriteString(row("`"+c.value+"`", c.description))
		}
		page.WriteString("\n")
	}
	if len(unlisted) > 0 {
		return "", fmt.Errorf("the constants %v are not listed; add them to conditionSections in hack/reference", slices.Sorted(maps.Keys(unlisted)))
	}
	return strings.TrimSuffix(page.String(), "\n"), nil
}

// readConstantBlocks returns the documented constants of constantPackages, grouped by const declaration.
func readConstantBlocks() ([][]constant, error) {
	var files []string
	for _, dir := range constantPackages {
		matches, err := filepath.Glob(filepath.Join(dir, "*.go"))
		if err != nil {
			return nil, err
		}
		files = append(files, matches...)
	}
	var blocks [][]constant
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		for _, declaration := range file.Decls {
			if group, ok := declaration.(*ast.GenDecl); ok && group.Tok == token.CONST {
				block, err := parseConstants(file.Name.Name, group)
				if err != nil {
					return nil, fmt.Errorf("%s: %w", name, err)
				}
				blocks = append(blocks, block)
			}
		}
	}
	return blocks, nil
}

// parseConstants returns the constants of one declaration whose names match documentedName. It skips aliases.
func parseConstants(pkg string, group *ast.GenDecl) ([]constant, error) {
	var block []constant
	for _, spec := range group.Specs {
		value := spec.(*ast.ValueSpec)
		name := value.Names[0].Name
		if !documentedName.MatchString(name) || len(value.Values) == 0 {
			continue
		}
		literal, ok := value.Values[0].(*ast.BasicLit)
		if !ok {
			continue
		}
		text, err := strconv.Unquote(literal.Value)
		if err != nil {
			return nil, fmt.Errorf("reading the value of %s: %w", name, err)
		}
		doc := value.Doc
		if !group.Lparen.IsValid() {
			doc = group.Doc
		}
		description, found := strings.CutPrefix(doc.Text(), name)
		if !found {
			return nil, fmt.Errorf("%s needs a doc comment that starts with its name", name)
		}
		for _, prefix := range []string{":", " means that ", " is "} {
			description = strings.TrimPrefix(description, prefix)
		}
		block = append(block, constant{name: strings.TrimPrefix(pkg+"."+name, "v1alpha1."), value: text, description: aboutMessage.ReplaceAllString(sentence(description), "")})
	}
	return block, nil
}
