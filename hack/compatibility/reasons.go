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
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"strings"

	"golang.org/x/tools/go/packages"
)

// reasonName matches the names of the constants for the reasons of conditions and Events.
var reasonName = regexp.MustCompile(`^[A-Z]\w*(Reason|Event)$`)

// reportedReasons lists the documented reasons that the manager and Aether's binaries report. The generated reference
// alone is not enough, because it lists the constants, even if no code uses them.
func reportedReasons(root string) (string, error) {
	page, err := referencePage(root, "conditions.md")
	if err != nil {
		return "", err
	}

	own, err := serverPackages(root)
	if err != nil {
		return "", err
	}
	var paths []string
	for _, p := range own {
		paths = append(paths, p.PkgPath)
	}
	loaded, err := load(root, packages.NeedSyntax|packages.NeedTypes|packages.NeedTypesInfo, paths...)
	if err != nil {
		return "", err
	}

	all := map[string]string{}
	for _, p := range loaded {
		for _, file := range p.Syntax {
			for _, reason := range reasonsIn(file, p.TypesInfo) {
				if strings.Contains(page, "\n| `"+reason+"` |") {
					all["the code that reports "+reason] = ""
				}
			}
		}
	}
	return lines(all), nil
}

// reasonsIn returns the values of this module's reason constants that a file uses. It ignores uses in constant
// declarations, comparisons and case labels, because they do not report the reason.
func reasonsIn(file *ast.File, info *types.Info) (reasons []string) {
	var visit func(ast.Node) bool
	visit = func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.GenDecl:
			return node.Tok != token.CONST
		case *ast.BinaryExpr:
			return node.Op != token.EQL && node.Op != token.NEQ
		case *ast.CaseClause:
			for _, statement := range node.Body {
				ast.Inspect(statement, visit)
			}
			return false
		case *ast.Ident:
			used, isConstant := info.Uses[node].(*types.Const)
			if isConstant && isReason(used) {
				reasons = append(reasons, constant.StringVal(used.Val()))
			}
		}
		return true
	}
	ast.Inspect(file, visit)
	return reasons
}

func isReason(c *types.Const) bool {
	return reasonName.MatchString(c.Name()) && strings.HasPrefix(c.Pkg().Path(), module) && c.Val().Kind() == constant.String
}
