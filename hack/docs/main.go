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

// Command docs renders the Markdown documentation as a website in bin/docs. It fails if a link is broken or if a
// page is missing from docs/README.md, which is the menu of the site. It does not check external links.
package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
)

const (
	homePage = "README.md"
	menu     = "docs/README.md"
)

func main() {
	if err := run(filepath.Join("bin", "docs")); err != nil {
		fmt.Fprintf(os.Stderr, "docs: %v\n", err)
		os.Exit(1)
	}
}

func run(site string) error {
	pages, err := readAll()
	if err != nil {
		return err
	}
	files, problems := check(pages)
	if err := errors.Join(problems...); err != nil {
		return err
	}
	if err := os.RemoveAll(site); err != nil {
		return err
	}
	for name := range files {
		data, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		if err := writeFile(filepath.Join(site, name), data); err != nil {
			return err
		}
	}
	for _, p := range pages {
		if err := p.write(site, pages[menu]); err != nil {
			return fmt.Errorf("rendering %s: %w", p.name, err)
		}
	}
	fmt.Printf("Rendered %d pages with no broken links. Open %s\n", len(pages), filepath.Join(site, sitePath(homePage)))
	return nil
}

// readAll parses all pages and returns them by path.
func readAll() (map[string]*page, error) {
	pages := map[string]*page{}
	for _, root := range []string{homePage, "CONTRIBUTING.md", "SECURITY.md", "docs"} {
		if err := filepath.WalkDir(root, func(name string, _ fs.DirEntry, err error) error {
			if err == nil && path.Ext(name) == ".md" {
				pages[name], err = read(name)
			}
			return err
		}); err != nil {
			return nil, err
		}
	}
	return pages, nil
}

// check returns the non-Markdown files that the pages link to, and an error for each broken link or unlisted
// page.
func check(pages map[string]*page) (files map[string]bool, problems []error) {
	files, listed := map[string]bool{}, map[string]bool{homePage: true, menu: true}
	for _, p := range pages {
		for _, l := range p.links {
			target, isPage := pages[l.file]
			switch {
			case isPage && l.anchor != "" && !target.anchors[l.anchor]:
				problems = append(problems, fmt.Errorf("%s: %s has no heading #%s", p.name, l.file, l.anchor))
			case isPage:
				listed[l.file] = listed[l.file] || p.name == menu
			default:
				if info, err := os.Stat(l.file); err != nil || info.IsDir() {
					problems = append(problems, fmt.Errorf("%s: linked file %s does not exist", p.name, l.file))
				}
				files[l.file] = true
			}
		}
	}
	for name := range pages {
		if !listed[name] {
			problems = append(problems, fmt.Errorf("%s is missing from the menu; add a link to it in %s", name, menu))
		}
	}
	return files, problems
}

func writeFile(name string, data []byte) error {
	return errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, data, 0o644))
}
