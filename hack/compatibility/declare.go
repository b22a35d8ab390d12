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
	"fmt"
	"go/format"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strings"
)

// isMovedType reports whether o is an exported alias of an internal type with the same name. Moving a
// type behind such an alias does not affect importers, but apidiff would report it as another type.
func isMovedType(o types.Object) bool {
	name, isType := o.(*types.TypeName)
	named, isNamed := types.Unalias(o.Type()).(*types.Named)
	return isType && isNamed && name.IsAlias() && name.Exported() &&
		named.Obj().Name() == name.Name() && private.MatchString(named.Obj().Pkg().Path())
}

// reexporters maps the path of each internal package that holds moved types to the public package
// that has their aliases.
func reexporters(all []*types.Package) map[string]*types.Package {
	exporters := map[string]*types.Package{}
	for _, p := range all {
		for _, name := range p.Scope().Names() {
			if o := p.Scope().Lookup(name); isMovedType(o) {
				exporters[types.Unalias(o.Type()).(*types.Named).Obj().Pkg().Path()] = p
			}
		}
	}
	return exporters
}

// declare returns the exported declarations of p as Go source. Moved types are written as if they were
// still defined in their public package, so that their fields and methods are compared.
func declare(p *types.Package, exporters map[string]*types.Package) ([]byte, error) {
	imports := imports{}
	in := func(other *types.Package) string {
		other = cmp.Or(exporters[other.Path()], other)
		if other == p {
			return ""
		}
		return imports.name(other)
	}
	of := func(t types.Type) string { return types.TypeString(t, in) }
	var constants, variables, rest strings.Builder
	function := func(receiver string, f *types.Func) {
		fmt.Fprintf(&rest, "\nfunc %s%s%s\n", receiver, f.Name(), strings.TrimPrefix(of(f.Signature()), "func"))
	}
	for _, name := range p.Scope().Names() {
		if !token.IsExported(name) {
			continue
		}
		switch o := p.Scope().Lookup(name).(type) {
		case *types.Const:
			kind := of(o.Type())
			if strings.HasPrefix(kind, "untyped ") {
				kind = ""
			}
			fmt.Fprintf(&constants, "%s %s = %s\n", name, kind, o.Val().ExactString())
		case *types.Var:
			fmt.Fprintf(&variables, "%s %s\n", name, of(o.Type()))
		case *types.Func:
			function("", o)
		case *types.TypeName:
			if alias, is := o.Type().(*types.Alias); is && !isMovedType(o) {
				fmt.Fprintf(&rest, "\ntype %s = %s\n", name, of(alias.Rhs()))
				continue
			}
			named := types.Unalias(o.Type()).(*types.Named)
			fmt.Fprintf(&rest, "\ntype %s %s\n", name, of(exported(named.Underlying())))
			for method := range named.Methods() {
				if method.Exported() {
					function("("+of(method.Signature().Recv().Type())+") ", method)
				}
			}
		}
	}
	text := "package " + p.Name() + "\n" + group("import", imports.String()) +
		group("const", constants.String()) + group("var", variables.String()) + rest.String()
	return format.Source([]byte(text))
}

func group(keyword, lines string) string {
	if lines == "" {
		return ""
	}
	return "\n" + keyword + " (\n" + lines + ")\n"
}

// exported removes the unexported fields and the tags from a struct type. The CRD comparison covers the tags.
func exported(t types.Type) types.Type {
	s, is := t.(*types.Struct)
	if !is {
		return t
	}
	var fields []*types.Var
	for field := range s.Fields() {
		if field.Exported() {
			fields = append(fields, field)
		}
	}
	shown := types.NewStruct(fields, nil)
	if types.Comparable(shown) && !types.Comparable(s) {
		// An unexported field made the struct incomparable. Add a blank field that has the same effect.
		never := types.NewArray(types.NewSignatureType(nil, nil, nil, nil, nil, false), 0)
		shown = types.NewStruct(append(fields, types.NewField(token.NoPos, nil, "_", never, false)), nil)
	}
	return shown
}

// imports maps a file's import names to package paths.
type imports map[string]string

var version = regexp.MustCompile(`^v\d`)

// name returns a unique import name for p. It prepends parent directory names if the package name is taken or is a
// version such as v1.
func (i imports) name(p *types.Package) string {
	name, dir := p.Name(), path.Dir(p.Path())
	for version.MatchString(name) || i[name] != "" && i[name] != p.Path() {
		name, dir = strings.ReplaceAll(path.Base(dir), "-", "")+name, path.Dir(dir)
	}
	i[name] = p.Path()
	return name
}

func (i imports) String() string {
	var lines []string
	for name, p := range i {
		lines = append(lines, strings.TrimPrefix(fmt.Sprintf("%s %q\n", name, p), path.Base(p)+" "))
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}
