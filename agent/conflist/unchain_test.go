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

package conflist

import (
	"bytes"
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestUnchainRemovesEntryAtAnyPosition(t *testing.T) {
	for _, row := range []struct{ name, before, after string }{
		{"first", `{"name":"n","plugins":[ {"type":"aether-cni"}, {"type":"a"} ]}`, `{"name":"n","plugins":[ {"type":"a"} ]}`},
		{"in the middle", `{"name":"n","plugins":[{"type":"a"} , {"type":"aether-cni"} , {"type":"b"}]}`, `{"name":"n","plugins":[{"type":"a"} , {"type":"b"}]}`},
		{"several entries", `{"name":"n","plugins":[{"type":"aether-cni"},{"type":"aether-cni","x":[1]},{"type":"a"},{"type":"aether-cni"},{"type":"aether-cni"}]}`, `{"name":"n","plugins":[{"type":"a"}]}`},
		{"within a plugin of Multus", `{"type":"multus","delegates":[ {"plugins":[{"type":"a"},{"type":"aether-cni"}]} ]}`, `{"type":"multus","delegates":[ {"plugins":[{"type":"a"}]} ]}`},
		{"at the top level and nested", `[{"type":"aether-cni"}, {"x":[{"Type":"aether-cni"},0]}, 1]`, `[{"x":[0]}, 1]`},
		{"no entry", `{"name":"aether-cni","plugins":[{"type":"a","types":["aether-cni"]}]}`, `{"name":"aether-cni","plugins":[{"type":"a","types":["aether-cni"]}]}`},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			unchained, err := Unchain([]byte(row.before))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(string(unchained)).To(Equal(row.after))
		})
	}
}

func TestUnchainRejectsInvalidConfig(t *testing.T) {
	for data, want := range map[string]error{
		`{"name":"n","plugins":[{"type":"aether-cni"}]}`:            ErrOnlyOurs,
		`{"delegates":[{"plugins":[{"type":"aether-cni"}]},0]}`:     ErrOnlyOurs,
		`{"name":"n","type":"aether-cni"}`:                          ErrOnlyOurs,
		`{"name":"n","plugins":[{"type":"a"},{"type":"aether-cni"}`: ErrMalformed,
		"": ErrMalformed,
		strings.Repeat(`[`, 1<<20) + strings.Repeat(`]`, 1<<20): ErrMalformed,
	} {
		unchained, err := Unchain([]byte(data))
		NewWithT(t).Expect(err).To(MatchError(want), data[:min(len(data), 60)])
		NewWithT(t).Expect(unchained).To(BeNil())
	}
}

// FuzzUnchain checks that the result decodes to the same JSON as the input, minus the plugin.
func FuzzUnchain(f *testing.F) {
	for _, seed := range []string{chained, plain, `[{"type":"aether-cni"}, 1, {"TYPE":"aether-cni"}]`, `{"type":"a","type":"aether-cni"}`, `{"x":[{"type":"aether-cni","y":[{"type":"aether-cni"}]},[],{}]}`} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		unchained, err := Unchain(data)
		switch {
		case errors.Is(err, ErrMalformed) != !json.Valid(data):
			t.Fatalf("%v", err)
		case err == nil && !json.Valid(unchained):
			t.Fatalf("%s became %s", data, unchained)
		case err == nil && !reflect.DeepEqual(values(data, true), values(unchained, false)):
			t.Fatalf("%s became %s", data, unchained)
		}
	})
}

// values decodes JSON. If leaveOut is true, it drops the plugin from every list.
func values(text json.RawMessage, leaveOut bool) any {
	var list []json.RawMessage
	var object map[string]json.RawMessage
	switch {
	case json.Unmarshal(text, &list) == nil && list != nil:
		var all []any
		for _, element := range list {
			var plugin struct{ Type any }
			if leaveOut && json.Unmarshal(element, &plugin) == nil && plugin.Type == "aether-cni" {
				continue
			}
			all = append(all, values(element, leaveOut))
		}
		return all
	case json.Unmarshal(text, &object) == nil && object != nil:
		all := map[string]any{}
		for key, value := range object {
			all[key] = values(value, leaveOut)
		}
		return all
	}
	return string(bytes.TrimSpace(text))
}
