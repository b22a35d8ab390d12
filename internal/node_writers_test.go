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
	"fmt"
	"go/ast"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"
)

// nodeWriters lists every function of the manager that changes or deletes a Node.
var nodeWriters = []string{
	"controllers/nodes/leftnodes/close.go: update",
	"controllers/nodes/leftnodes/delete.go: deleteNode",
	"controllers/nodes/newnodes/write.go: write",
	"controllers/nodes/nodegate/node_controller.go: reconcileNode",
	"controllers/nodes/standby/host.go: Write",
	"controllers/nodes/sweep/sweep.go: UpdateAll",
	"controllers/nodes/write.go: write",
}

// writeMethods are the methods with which the clients of controller-runtime and client-go change an object.
var writeMethods = []string{"Apply", "ApplyStatus", "Create", "Delete", "DeleteAllOf", "Patch", "PatchStatus", "Update", "UpdateStatus"}

// nodeTypes are the types that show that such a method changes a Node, as one of its arguments or as its receiver.
var nodeTypes = []string{
	"*k8s.io/api/core/v1.Node",
	"*k8s.io/client-go/applyconfigurations/core/v1.NodeApplyConfiguration",
	"k8s.io/client-go/kubernetes/typed/core/v1.NodeInterface",
}

func TestOnlyTheListedFunctionsWriteNodes(t *testing.T) {
	config := &packages.Config{Context: t.Context(), Dir: "..", Mode: packages.NeedName | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo}
	ofManager, err := packages.Load(config, "./controllers/...", "./internal/...", "./exp/extension")
	if err != nil || packages.PrintErrors(ofManager) > 0 {
		t.Fatalf("the packages of the manager cannot be loaded: %v", err)
	}

	var found []string
	for _, p := range ofManager {
		for _, file := range p.Syntax {
			name := path.Join(strings.TrimPrefix(p.PkgPath, modulePrefix), filepath.Base(p.Fset.File(file.Pos()).Name()))
			for _, declaration := range file.Decls {
				function, isFunction := declaration.(*ast.FuncDecl)
				if isFunction && path.Dir(name) != "internal/taints" && writesNode(p.TypesInfo, function) {
					found = append(found, name+": "+function.Name.Name)
				}
			}
		}
	}

	slices.Sort(found)
	if !slices.Equal(found, nodeWriters) {
		t.Errorf("these functions write Nodes:\n%s\nDeclare the change in decide.Input instead of adding a writer", strings.Join(found, "\n"))
	}
}

func writesNode(info *types.Info, function *ast.FuncDecl) bool {
	for node := range ast.Preorder(function) {
		if call, isCall := node.(*ast.CallExpr); isCall && isNodeWrite(info, call) {
			return true
		}
	}
	return false
}

// isNodeWrite reports whether a call is a write of package taints, or one of a Kubernetes client whose object is a Node.
func isNodeWrite(info *types.Info, call *ast.CallExpr) bool {
	callee := typeutil.Callee(info, call)
	selector, isSelector := call.Fun.(*ast.SelectorExpr)
	if callee == nil || callee.Pkg() == nil || !isSelector {
		return false
	}

	from := callee.Pkg().Path()
	if from == modulePrefix+"internal/taints" {
		return slices.Contains([]string{"Apply", "Swap", "Write"}, callee.Name())
	}

	isOfClient := from == "sigs.k8s.io/controller-runtime/pkg/client" || strings.HasPrefix(from, "k8s.io/client-go/kubernetes/")
	isNode := func(e ast.Expr) bool { return slices.Contains(nodeTypes, fmt.Sprint(info.TypeOf(e))) }
	return isOfClient && slices.Contains(writeMethods, callee.Name()) && (isNode(selector.X) || slices.ContainsFunc(call.Args, isNode))
}
