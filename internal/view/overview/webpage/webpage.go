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

// Package webpage holds the layout and the colors of the kubectl plugin's self-contained HTML pages.
package webpage

import (
	_ "embed"
	"html/template"
)

//go:embed layout.html
var layout string

// MustParse returns the template of a page. content must define the templates title, style and body.
func MustParse(content string) *template.Template {
	return template.Must(template.Must(template.New("page").Parse(layout)).Parse(content))
}
