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
	"go/types"
	"maps"
	"strings"
)

// exposure lists the hidden types that public signatures lead to. A type is hidden if it is internal or unexported. A
// program cannot name such a type, but it can use the fields and methods of a value.
type exposure struct {
	// entries maps a name, or a type and its member, to its type. The names of hidden types are in angle brackets.
	entries map[string]string
	// aliases holds the public names of hidden types that have one.
	aliases map[*types.TypeName]string
}

// pointerOnly precedes the name of a method that needs a pointer.
const pointerOnly = "*"

// listExposed returns a list of the public signatures that mention a hidden type, and of the members of those types.
func listExposed(libraries []*types.Package) string {
	e := exposure{entries: map[string]string{}, aliases: map[*types.TypeName]string{}}
	objects := exportedObjects(libraries)
	for _, o := range objects {
		target := hiddenTarget(o)
		if target != nil && e.aliases[target] == "" {
			e.aliases[target] = qualified(o)
		}
	}

	for _, o := range objects {
		signatures := map[string]string{qualified(o): e.format(o.Type())}
		if _, isType := o.(*types.TypeName); isType {
			signatures = e.describe(qualified(o), o.Type())
		}
		for name, signature := range signatures {
			if hiddenName.MatchString(signature) || hiddenTarget(o) != nil { // api.txtar covers the others.
				e.entries[name] = signature
			}
		}
	}
	return lines(e.entries)
}

func exportedObjects(libraries []*types.Package) (objects []types.Object) {
	for _, p := range libraries {
		for _, name := range p.Scope().Names() {
			o := p.Scope().Lookup(name)
			if o.Exported() {
				objects = append(objects, o)
			}
		}
	}
	return objects
}

// hiddenTarget returns the hidden type for which o is an alias, or nil.
func hiddenTarget(o types.Object) *types.TypeName {
	_, isType := o.(*types.TypeName)
	named, isNamed := types.Unalias(o.Type()).(*types.Named)
	if isType && isNamed && isHidden(named.Obj()) {
		return named.Obj()
	}
	return nil
}

func isHidden(o *types.TypeName) bool {
	isOwn := o.Pkg() != nil && strings.HasPrefix(o.Pkg().Path(), module)
	return isOwn && (!o.Exported() || private.MatchString(o.Pkg().Path()))
}

func qualified(o types.Object) string {
	if o.Pkg() == nil {
		return o.Name()
	}
	return short(o.Pkg().Path()) + "." + o.Name()
}

// describe returns the entries of a type and of its exported members, which include the promoted ones.
func (e exposure) describe(name string, t types.Type) map[string]string {
	entries := map[string]string{name: "struct"}
	if _, isStruct := t.Underlying().(*types.Struct); !isStruct {
		entries[name] = e.format(t.Underlying())
	} else if types.Comparable(t) {
		entries[name+".=="] = "comparable"
	}

	for _, field := range fieldNames(t, map[types.Type]bool{}) {
		selected, _, _ := types.LookupFieldOrMethod(t, true, nil, field)
		if _, isField := selected.(*types.Var); isField {
			entries[name+"."+field] = "field " + e.format(selected.Type())
		}
	}

	ofValue := types.NewMethodSet(t)
	for selection := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		method := selection.Obj()
		switch {
		case !method.Exported():
		case ofValue.Lookup(nil, method.Name()) == nil:
			entries[name+"."+pointerOnly+method.Name()] = e.format(method.Type())
		default:
			entries[name+"."+method.Name()] = e.format(method.Type())
		}
	}
	return entries
}

// fieldNames returns the exported fields of a struct, and of the structs that it embeds.
func fieldNames(t types.Type, visited map[types.Type]bool) (names []string) {
	if pointer, isPointer := t.Underlying().(*types.Pointer); isPointer {
		t = pointer.Elem()
	}
	s, isStruct := t.Underlying().(*types.Struct)
	if !isStruct || visited[t] {
		return nil
	}

	visited[t] = true
	for field := range s.Fields() {
		if field.Exported() {
			names = append(names, field.Name())
		}
		if field.Embedded() {
			names = append(names, fieldNames(field.Type(), visited)...)
		}
	}
	return names
}

// format writes a type without aliases and names of parameters, and adds the entries of the hidden types in it.
func (e exposure) format(t types.Type) string {
	var parts []string
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		for argument := range t.TypeArgs().Types() {
			parts = append(parts, "["+e.format(argument)+"]")
		}
		return e.add(t.Origin()) + strings.Join(parts, "")
	case *types.Pointer:
		return "*" + e.format(t.Elem())
	case *types.Slice:
		return "[]" + e.format(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), e.format(t.Elem()))
	case *types.Map:
		return "map[" + e.format(t.Key()) + "]" + e.format(t.Elem())
	case *types.Chan:
		return channels[t.Dir()] + e.format(t.Elem())
	case *types.Signature:
		parameters := e.format(t.Params())
		if t.Variadic() {
			parameters += "..."
		}
		return "func(" + parameters + ") (" + e.format(t.Results()) + ")"
	case *types.Tuple:
		for v := range t.Variables() {
			parts = append(parts, e.format(v.Type()))
		}
		return strings.Join(parts, ", ")
	case *types.Struct:
		for field := range t.Fields() {
			parts = append(parts, field.Name()+" "+e.format(field.Type()))
		}
		return "struct{" + strings.Join(parts, "; ") + "}"
	case *types.Interface: // A program can implement it, so a new method is a change too.
		for method := range t.Methods() {
			parts = append(parts, method.Name()+" "+e.format(method.Type()))
		}
		return "interface{" + strings.Join(parts, "; ") + "}"
	default:
		return t.String()
	}
}

var channels = map[types.ChanDir]string{types.SendRecv: "chan ", types.SendOnly: "chan<- ", types.RecvOnly: "<-chan "}

// add returns the name of a type in the list, and adds its entries if it is hidden.
func (e exposure) add(t *types.Named) string {
	if !isHidden(t.Obj()) || e.aliases[t.Obj()] != "" {
		return cmp.Or(e.aliases[t.Obj()], qualified(t.Obj()))
	}

	name := "<" + qualified(t.Obj()) + ">"
	if e.entries[name] == "" {
		e.entries[name] = name // Ends the recursion if the type mentions itself.
		maps.Copy(e.entries, e.describe(name, t))
	}
	return name
}
