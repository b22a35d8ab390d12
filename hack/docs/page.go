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
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
)

// page is a parsed Markdown file. Its name is its path in the repository.
type page struct {
	name, title string
	source      []byte
	root        ast.Node
	anchors     map[string]bool // anchors of the headings
	links       []link          // links to files in the repository
}

// link points to a file in the repository and, optionally, to a heading in that file.
type link struct{ file, anchor, title string }

var markdown = goldmark.New(goldmark.WithExtensions(extension.GFM),
	goldmark.WithParserOptions(parser.WithAutoHeadingID()), goldmark.WithRendererOptions(html.WithUnsafe()))

// imageSource matches the image paths in inline HTML.
var imageSource = regexp.MustCompile(`\bsrc(?:set)?="([^"]+)"`)

func read(name string) (*page, error) {
	source, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	p := &page{name: name, source: source, anchors: map[string]bool{}}
	p.root = markdown.Parser().Parse(text.NewReader(source), parser.WithContext(parser.NewContext(parser.WithIDs(headingIDs{p.anchors}))))
	return p, ast.Walk(p.root, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch node := node.(type) {
		case *ast.Heading:
			if p.title == "" {
				p.title = p.textOf(node)
			}
		case *ast.Link:
			node.Destination = p.recordLink(node.Destination, p.textOf(node))
		case *ast.Image:
			node.Destination = p.recordLink(node.Destination, "")
		case *ast.HTMLBlock: // Images keep their relative paths in the site, so the HTML needs no rewriting.
			for _, found := range imageSource.FindAllSubmatch(node.Lines().Value(p.source), -1) {
				p.recordLink(found[1], "")
			}
		}
		return ast.WalkContinue, nil
	})
}

func (p *page) textOf(node ast.Node) string {
	var all strings.Builder
	for child := node.FirstChild(); child != nil; child = child.NextSibling() {
		if t, is := child.(*ast.Text); is {
			all.Write(t.Value(p.source))
		} else {
			all.WriteString(p.textOf(child))
		}
	}
	return all.String()
}

// recordLink adds a relative link to p.links and returns its URL in the site. It returns external links
// unchanged.
func (p *page) recordLink(destination []byte, title string) []byte {
	file, anchor, _ := strings.Cut(string(destination), "#")
	if strings.Contains(file, "://") {
		return destination
	}
	l := link{file: p.name, anchor: anchor, title: title}
	if file != "" {
		l.file = path.Join(path.Dir(p.name), file)
	}
	p.links = append(p.links, l)
	return []byte(p.relativeURL(l))
}

// relativeURL returns the URL of a link target relative to this page.
func (p *page) relativeURL(l link) string {
	relative, err := filepath.Rel(path.Dir(p.name), sitePath(l.file))
	if err != nil {
		panic(err) // Rel cannot fail, because both paths are relative to the repository root.
	}
	if l.anchor != "" {
		relative += "#" + l.anchor
	}
	return relative
}

// sitePath returns the path of a repository file within the site.
func sitePath(name string) string {
	if base, is := strings.CutSuffix(name, "README.md"); is {
		return base + "index.html"
	}
	if base, is := strings.CutSuffix(name, ".md"); is {
		return base + ".html"
	}
	return name
}

// headingIDs generates the same heading anchors as GitHub, so that links work both there and in the site.
type headingIDs struct{ taken map[string]bool }

func (h headingIDs) Generate(value []byte, _ ast.NodeKind) []byte {
	id := strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case unicode.IsLetter(r) || unicode.IsDigit(r) || r == '-' || r == '_':
			return unicode.ToLower(r)
		}
		return -1
	}, string(value))
	unique := id
	for n := 1; h.taken[unique]; n++ {
		unique = fmt.Sprintf("%s-%d", id, n)
	}
	h.taken[unique] = true
	return []byte(unique)
}

func (h headingIDs) Put(value []byte) { h.taken[string(value)] = true }

//go:embed page.html
var layout string

var pageTemplate = template.Must(template.New("page").Parse(layout))

// menuEntry is one link in the navigation menu.
type menuEntry struct {
	Title, Address string
	Here           bool
}

func (p *page) write(site string, menu *page) error {
	var body bytes.Buffer
	if err := markdown.Renderer().Render(&body, p.source, p.root); err != nil {
		return err
	}
	entries := []menuEntry{{"Overview", p.relativeURL(link{file: homePage}), p.name == homePage}}
	for _, l := range menu.links {
		entries = append(entries, menuEntry{l.title, p.relativeURL(l), p.name == l.file})
	}
	var whole bytes.Buffer
	if err := pageTemplate.Execute(&whole, map[string]any{
		"Title": p.title, "Menu": entries, "Body": template.HTML(body.String()), //nolint:gosec // The HTML is rendered from files in this repository.
	}); err != nil {
		return err
	}
	return writeFile(filepath.Join(site, sitePath(p.name)), whole.Bytes())
}
