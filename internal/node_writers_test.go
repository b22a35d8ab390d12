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

package internal_test

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// nodeWriters lists every function of the manager that changes or deletes a Node.
var nodeWriters = []string{
	"controllers/nodes/leftnodes/close.go: update",
	"controllers/nodes/leftnodes/delete.go: deleteNode",
	"controllers/nodes/newnodes/write.go: write",
	"controllers/nodes/nodegate/node_controller.go: reconcileNode",
	"controllers/nodes/sweep/sweep.go: UpdateAll",
	"controllers/nodes/write.go: write",
}

// nodeWrite matches a write of package taints, and one of a Kubernetes client whose object is named after a Node.
var nodeWrite = regexp.MustCompile(`^taints\.(Apply|Write)\(|\.(Apply|Create|Delete|Patch|Update)\(ctx, [^,(]*[nN]ode[,.){]`)

func TestOnlyTheListedFunctionsWriteNodes(t *testing.T) {
	var found []string
	forEachFile(t, 0, func(name string, file *ast.File) {
		isOfManager := !strings.HasPrefix(name, "agent/") && !strings.HasPrefix(name, "cmd/")
		for _, declaration := range file.Decls {
			function, isFunction := declaration.(*ast.FuncDecl)
			if isFunction && isOfManager && name != "internal/taints/write.go" && writesNode(function) {
				found = append(found, name+": "+function.Name.Name)
			}
		}
	})

	slices.Sort(found)
	if !slices.Equal(found, nodeWriters) {
		t.Errorf("these functions write Nodes:\n%s\nDeclare the change in decide.Input instead of adding a writer", strings.Join(found, "\n"))
	}
}

func writesNode(function *ast.FuncDecl) bool {
	for node := range ast.Preorder(function) {
		if call, isCall := node.(*ast.CallExpr); isCall && nodeWrite.MatchString(types.ExprString(call)) {
			return true
		}
	}
	return false
}
