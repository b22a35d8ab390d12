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

// Package doctest extracts the manifests and commands from the documentation and from examples/, so that tests
// can run them.
package doctest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// Page is a documentation page or an example manifest.
type Page struct {
	// Name is the path relative to the repository root.
	Name string
	// Text is the source of the page or section.
	Text string
	// Manifests holds the YAML blocks that start with a comment such as "# name.yaml", by that name. For an example,
	// it holds the file itself.
	Manifests map[string]string
	// Commands holds the commands of the unindented console blocks, in order.
	Commands []Command
}

// Command is a shell command and its documented output.
type Command struct {
	Line, Output string
}

var (
	manifest = regexp.MustCompile("(?s)```yaml\n# (\\S+\\.yaml)\n(.*?)```")
	prompt   = regexp.MustCompile(`(?m)^ *\$ `)
	console  = regexp.MustCompile("(?s)```console\n(.*?)```")
)

// readFile reads a file by its path relative to the repository root.
func readFile(name string) ([]byte, error) {
	root, err := binaries.Repository()
	if err != nil {
		return nil, err
	}
	return os.ReadFile(filepath.Join(root, name))
}

// Read parses a page by its path relative to the repository root.
func Read(name string) (*Page, error) {
	text, err := readFile(name)
	if err != nil {
		return nil, err
	}
	return Parse(name, string(text)), nil
}

// ReadSection parses only the part of a page that is under the given second-level heading.
func ReadSection(name, heading string) (*Page, error) {
	section, err := sectionText(name, heading)
	if err != nil {
		return nil, err
	}
	return Parse(name, section), nil
}

func sectionText(name, heading string) (string, error) {
	text, err := readFile(name)
	if err != nil {
		return "", err
	}
	_, section, found := strings.Cut(string(text), "\n## "+heading+"\n")
	if !found {
		return "", fmt.Errorf("%s has no section %q", name, heading)
	}
	section, _, _ = strings.Cut(section, "\n## ")
	return section, nil
}

// Scripts returns each console block under a second-level heading as a shell script, including the blocks of
// numbered steps. The blocks must not show any output.
func Scripts(name, heading string) (scripts []string, err error) {
	section, err := sectionText(name, heading)
	for _, block := range console.FindAllStringSubmatch(section, -1) {
		scripts = append(scripts, prompt.ReplaceAllString(block[1], ""))
	}
	return scripts, err
}

// Parse parses the text of a page.
func Parse(name, text string) *Page {
	page := &Page{Name: name, Text: text, Manifests: map[string]string{}}
	if filepath.Ext(name) == ".yaml" {
		page.Manifests[filepath.Base(name)] = text
	}
	for _, found := range manifest.FindAllStringSubmatch(text, -1) {
		page.Manifests[found[1]] = found[2]
	}
	for _, block := range console.FindAllStringSubmatch(text, -1) {
		for line := range strings.Lines(block[1]) {
			if command, is := strings.CutPrefix(line, "$ "); is {
				page.Commands = append(page.Commands, Command{Line: strings.TrimSuffix(command, "\n")})
			} else if n := len(page.Commands); n > 0 {
				page.Commands[n-1].Output += line
			}
		}
	}
	return page
}

// All reads README.md, CHANGELOG.md, every page below docs/, and the examples.
func All() ([]*Page, error) {
	root, err := binaries.Repository()
	if err != nil {
		return nil, err
	}

	var pages []*Page
	for _, path := range []string{"README.md", "CHANGELOG.md", "docs", "examples"} {
		err = errors.Join(err, filepath.WalkDir(filepath.Join(root, path), func(file string, _ fs.DirEntry, err error) error {
			if ext := filepath.Ext(file); err != nil || ext != ".md" && ext != ".yaml" {
				return err
			}
			name, err := filepath.Rel(root, file)
			if err != nil {
				return err
			}
			page, err := Read(name)
			pages = append(pages, page)
			return err
		}))
	}
	return pages, err
}

// FirstManifests returns the manifests with which the quick start and the pages of the kinds begin, by the name of
// the page. It fails if a page has another code block or a section before its manifest.
func FirstManifests() (map[string]string, error) {
	pages, err := All()
	if err != nil {
		return nil, err
	}
	manifests := map[string]string{}
	for _, page := range pages {
		if page.Name != "docs/quick-start.md" && !strings.HasPrefix(page.Name, "docs/api/") {
			continue
		}
		text, err := readFile(page.Name)
		if err != nil {
			return nil, err
		}
		introduction, _, _ := strings.Cut(string(text), "\n## ")
		found := manifest.FindStringSubmatch(introduction)
		if found == nil || strings.Index(introduction, found[0]) != strings.Index(introduction, "```") {
			return nil, fmt.Errorf("%s must begin with a manifest", page.Name)
		}
		manifests[page.Name] = found[2]
	}
	return manifests, nil
}

// Save writes the page's manifests to a directory.
func (p *Page) Save(dir string) error {
	for name, text := range p.Manifests {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			return fmt.Errorf("saving %s of %s: %w", name, p.Name, err)
		}
	}
	return nil
}

// Pattern returns a regular expression for the documented output. Whitespace matches any whitespace, and an
// ellipsis matches any text.
func (c Command) Pattern() string {
	words := strings.Fields(c.Output)
	for i, word := range words {
		words[i] = strings.ReplaceAll(regexp.QuoteMeta(word), "…", `[\s\S]*?`)
	}
	return strings.Join(words, `\s+`)
}
