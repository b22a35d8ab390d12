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
	"go/parser"
	"go/token"
	"go/types"
	"testing"

	. "github.com/onsi/gomega"
)

func TestReasonsInLeavesOutReasonsThatAreOnlyDeclaredOrCompared(t *testing.T) {
	const text = `package lamp

const (
	LitReason      = "Lit"
	BurnedEvent    = "Burned"
	DeclaredEvent  = "Declared"
	AliasedReason  = "Aliased"
	AliasReason    = AliasedReason
	ComparedReason = "Compared"
	MatchedReason  = "Matched"
	Colour         = "White"
)

func next(reason string) string {
	if reason == ComparedReason {
		return LitReason
	}
	switch reason {
	case MatchedReason:
		return BurnedEvent
	}
	return Colour
}
`
	g := NewWithT(t)
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "lamp.go", text, parser.SkipObjectResolution)
	g.Expect(err).NotTo(HaveOccurred())
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
	g.Expect((&types.Config{}).Check(module+"/lamp", files, []*ast.File{file}, info)).Error().NotTo(HaveOccurred())
	g.Expect(reasonsIn(file, info)).To(ConsistOf("Lit", "Burned"))
}
