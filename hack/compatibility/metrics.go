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
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"
)

// metric is the type and the label names of a metric.
type metric struct {
	// kind is the metric type. It is empty if the definition does not specify one.
	kind   string
	labels []string
}

// metrics lists the documented metrics that the code defines. The reference page alone is not enough, because it
// is not generated and may still list a renamed metric.
func metrics(root string) (string, error) {
	documented, err := table("metrics.md", 2)(root)
	if err != nil {
		return "", err
	}

	own, err := serverPackages(root)
	if err != nil {
		return "", err
	}
	var files []string
	for _, p := range own {
		files = append(files, p.GoFiles...)
	}
	defined, err := metricsInCode(files)
	if err != nil {
		return "", err
	}

	configuration, err := os.ReadFile(filepath.Join(root, "templates/metrics/kube-state-metrics.yaml"))
	if err != nil {
		return "", err
	}
	ofObjects, err := kubeStateMetrics(configuration)
	maps.Copy(defined, ofObjects)
	return filterDefined(documented, defined), err
}

// filterDefined returns the documented metrics that have a definition, with their types and labels.
func filterDefined(documented string, defined map[string]metric) string {
	all := map[string]string{}
	for line := range strings.Lines(documented) {
		name, kind, _ := strings.Cut(strings.TrimSpace(line), valueSeparator)
		if m, found := defined[name[strings.LastIndex(name, " ")+1:]]; found {
			slices.Sort(m.labels)
			all[name] = strings.TrimSpace(cmp.Or(m.kind, kind) + " " + strings.Join(m.labels, ", "))
		}
	}
	return lines(all)
}

// metricsInCode returns the metrics that Go files define with the Prometheus client library, by name.
func metricsInCode(files []string) (map[string]metric, error) {
	defined, parsed, constants := map[string]metric{}, map[string]*ast.File{}, map[string]string{}
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		parsed[name] = file
		for n := range ast.Preorder(file) {
			if value, is := n.(*ast.ValueSpec); is && len(value.Values) == len(value.Names) {
				for i, constant := range value.Names {
					constants[filepath.Dir(name)+" "+constant.Name] = literal(value.Values[i])
				}
			}
		}
	}
	for name, file := range parsed {
		text := func(e ast.Expr) string {
			if constant, is := e.(*ast.Ident); is {
				return constants[filepath.Dir(name)+" "+constant.Name]
			}
			return literal(e)
		}
		for n := range ast.Preorder(file) {
			if call, is := n.(*ast.CallExpr); is {
				if full, m := parseConstructor(call, text); full != "" {
					defined[full] = m
				}
			}
		}
	}
	return defined, nil
}

// parseConstructor parses a call to a Prometheus metric constructor. It returns an empty name for any other call.
func parseConstructor(call *ast.CallExpr, text func(ast.Expr) string) (name string, m metric) {
	function, is := call.Fun.(*ast.SelectorExpr)
	if !is || len(call.Args) == 0 {
		return "", m
	}
	library, _ := function.X.(*ast.Ident)
	kind, makes := strings.CutPrefix(function.Sel.Name, "New")
	if library == nil || library.Name != "prometheus" || !makes {
		return "", m
	}
	if kind == "Desc" { // The arguments are the name, the help text and the labels.
		return text(call.Args[0]), metric{labels: texts(call.Args[2], text)}
	}
	options, is := call.Args[0].(*ast.CompositeLit)
	if !is {
		return "", m
	}
	m.kind = strings.ToLower(strings.TrimSuffix(strings.TrimSuffix(kind, "Vec"), "Func"))
	parts := map[string]string{}
	for _, option := range options.Elts {
		if field, is := option.(*ast.KeyValueExpr); is {
			key := field.Key.(*ast.Ident).Name
			parts[key] = text(field.Value)
			if key == "ConstLabels" {
				m.labels = texts(field.Value, text)
			}
		}
	}
	if strings.HasSuffix(kind, "Vec") {
		m.labels = append(m.labels, texts(call.Args[1], text)...)
	}
	all := []string{parts["Namespace"], parts["Subsystem"], parts["Name"]}
	return strings.Join(slices.DeleteFunc(all, func(part string) bool { return part == "" }), "_"), m
}

// texts returns the elements of a slice literal or the keys of a map literal.
func texts(e ast.Expr, text func(ast.Expr) string) []string {
	list, is := e.(*ast.CompositeLit)
	if !is {
		return nil
	}
	var all []string
	for _, element := range list.Elts {
		if pair, is := element.(*ast.KeyValueExpr); is {
			element = pair.Key
		}
		all = append(all, text(element))
	}
	return all
}

// literal returns the value of a string literal, or "" for any other expression.
func literal(e ast.Expr) string {
	if l, is := e.(*ast.BasicLit); is && l.Kind == token.STRING {
		text, _ := strconv.Unquote(l.Value) // The parser has validated the literal.
		return text
	}
	return ""
}

// kubeStateMetrics returns the metrics that a kube-state-metrics configuration defines, by name.
func kubeStateMetrics(configuration []byte) (map[string]metric, error) {
	type labels struct {
		LabelName      string
		LabelsFromPath map[string]any
	}
	var c struct {
		Spec struct {
			Resources []struct {
				labels
				MetricNamePrefix string
				Metrics          []struct {
					Name string
					Each struct{ Info, StateSet, Gauge labels }
				}
			}
		}
	}
	if err := yaml.Unmarshal(configuration, &c); err != nil {
		return nil, err
	}
	defined := map[string]metric{}
	for _, resource := range c.Spec.Resources {
		for _, one := range resource.Metrics {
			var m metric
			for _, of := range []labels{resource.labels, one.Each.Info, one.Each.StateSet, one.Each.Gauge} {
				m.labels = slices.AppendSeq(m.labels, maps.Keys(of.LabelsFromPath))
				if of.LabelName != "" {
					m.labels = append(m.labels, of.LabelName)
				}
			}
			defined[resource.MetricNamePrefix+"_"+one.Name] = m
		}
	}
	return defined, nil
}
