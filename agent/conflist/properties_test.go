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
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/containernetworking/cni/libcni"
	"pgregory.net/rapid"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

// These generators produce oddly formatted conflists that the runtime still loads.

var (
	genBlank = rapid.OneOf(rapid.Just(""), rapid.StringOfN(rapid.RuneFrom([]rune(jsonWhitespace)), 0, 4, -1))
	// No key matches a field that libcni reads, even in a case-insensitive comparison.
	genKey    = rapid.SampledFrom([]string{`"a"`, `"mtu"`, `"a\"]b"`, `"\u0061"`, `"π"`, `""`, `"list"`})
	genScalar = rapid.SampledFrom([]string{`null`, `true`, `0`, `-0`, `1.50E+2`, `12345678901234567890`, `""`, `"}]\\"`, `"aether-cni"`, `"\ud83d\ude00"`, `"<&>"`})
)

func genValue(depth int) *rapid.Generator[string] {
	if depth == 0 {
		return genScalar
	}
	return rapid.Custom(func(t *rapid.T) string {
		switch rapid.IntRange(0, 2).Draw(t, "kind") {
		case 0:
			return genScalar.Draw(t, "scalar")
		case 1:
			return joinWithWhitespace(t, "[", rapid.SliceOfN(genValue(depth-1), 0, 3).Draw(t, "elements"), "]")
		default:
			return joinWithWhitespace(t, "{", genMembers(depth-1).Draw(t, "members"), "}")
		}
	})
}

func genMembers(depth int) *rapid.Generator[[]string] {
	return rapid.SliceOfN(rapid.Custom(func(t *rapid.T) string {
		return member(t, genKey.Draw(t, "key"), genValue(depth).Draw(t, "value"))
	}), 0, 3)
}

func member(t *rapid.T, key, value string) string {
	return key + genBlank.Draw(t, "blank") + ":" + genBlank.Draw(t, "blank") + value
}

// joinWithWhitespace joins values, with random whitespace around each.
func joinWithWhitespace(t *rapid.T, first string, values []string, last string) string {
	var text strings.Builder
	text.WriteString(first + genBlank.Draw(t, "blank"))
	for i, value := range values {
		if i > 0 {
			text.WriteString("," + genBlank.Draw(t, "blank"))
		}
		text.WriteString(value + genBlank.Draw(t, "blank"))
	}
	return text.String() + last
}

func genObject(t *rapid.T, required ...string) string {
	members := append(genMembers(2).Draw(t, "more"), required...)
	return joinWithWhitespace(t, "{", rapid.Permutation(members).Draw(t, "members"), "}")
}

var genPlugin = rapid.Custom(func(t *rapid.T) string {
	kind := rapid.SampledFrom([]string{`"bridge"`, `"portmap"`, `"aether-cni2"`}).Draw(t, "type")
	return genObject(t, member(t, `"type"`, kind))
})

var genList = rapid.Custom(func(t *rapid.T) string {
	plugins := rapid.SliceOfN(genPlugin, 1, 4).Draw(t, "plugins")
	key := rapid.SampledFrom([]string{`"plugins"`, `"\u0070lugins"`}).Draw(t, "key")
	list := genObject(t, member(t, `"name"`, `"n"`), member(t, key, joinWithWhitespace(t, "[", plugins, "]")))
	if rapid.Bool().Draw(t, "twice") {
		// If the key is duplicated, the first value is ignored.
		list = "{" + member(t, `"plugins"`, genValue(2).Draw(t, "other")) + "," + list[1:]
	}
	return genBlank.Draw(t, "before") + list + genBlank.Draw(t, "after")
})

func TestChainAddsOneEntryAndChangesNothingElse(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		before := genList.Draw(t, "list")
		entry := genObject(t, `"type":"aether-cni"`)
		after, err := Chain([]byte(before), []byte(genBlank.Draw(t, "blank")+entry+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		// The result is the original with a single insertion.
		added := len(after) - len(before)
		same := 0
		for same < len(before) && before[same] == after[same] {
			same++
		}
		if added <= 0 || before[same:] != string(after[same+added:]) {
			t.Fatalf("more than one addition:\n%s", after)
		}
		// The runtime sees one more plugin, and no other change.
		was, is := load(t, before), load(t, string(after))
		n := len(was.Plugins)
		if len(is.Plugins) != n+1 || is.Plugins[n].Network.Type != "aether-cni" {
			t.Fatalf("%d plugins became %d:\n%s", n, len(is.Plugins), after)
		}
		if !reflect.DeepEqual(is.Plugins[:n], was.Plugins) || !reflect.DeepEqual(fieldsExceptPlugins(t, before), fieldsExceptPlugins(t, string(after))) {
			t.Fatalf("something else changed:\n%s", after)
		}
		if got, last, err := Entry(after); err != nil || !last || string(got) != entry {
			t.Fatalf("the entry is read as %q, last: %v, %v", got, last, err)
		}

		again, err := Chain(after, []byte(ours))
		if err != nil || string(again) != string(after) {
			t.Fatalf("the second time (%v):\n%s", err, again)
		}
		undone, err := Unchain(after)
		if err != nil || string(undone) != before {
			t.Fatalf("unchained (%v):\n%s", err, undone)
		}
	})
}

func load(t *rapid.T, text string) *libcni.NetworkConfigList {
	list, err := libcni.NetworkConfFromBytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return list
}

// fieldsExceptPlugins parses a configuration and drops its plugins.
func fieldsExceptPlugins(t *rapid.T, text string) map[string]any {
	var fields map[string]any
	if err := json.Unmarshal([]byte(text), &fields); err != nil {
		t.Fatal(err)
	}
	delete(fields, "plugins")
	return fields
}

func TestChainRejectsTruncatedConfig(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		whole := strings.TrimRight(genList.Draw(t, "list"), jsonWhitespace)
		part := whole[:rapid.IntRange(0, len(whole)-1).Draw(t, "length")]
		if _, err := Chain([]byte(part), []byte(ours)); !errors.Is(err, ErrMalformed) {
			t.Fatalf("%v", err)
		}
	})
}

func TestChainReturnsLoadableConfigOrError(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		text := genList.Draw(t, "list")
		at := rapid.IntRange(0, len(text)).Draw(t, "at")
		text = text[:at] + rapid.OneOf(rapid.String(), genValue(1), rapid.SampledFrom([]string{"{", "]", ",", ":", `"`})).Draw(t, "noise") + text[at:]
		chained, err := Chain([]byte(text), []byte(ours))
		if err == nil {
			list := load(t, string(chained))
			if list.Plugins[len(list.Plugins)-1].Network.Type != "aether-cni" {
				t.Fatalf("not the last plugin:\n%s", chained)
			}
		}
	})
}
