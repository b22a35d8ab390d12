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
	"testing"

	. "github.com/onsi/gomega"
)

const ours = `{"type":"aether-cni"}`

func TestChainAppendsEntryAndKeepsFormatting(t *testing.T) {
	for _, row := range []struct{ name, before, after string }{
		{"indented like the previous plugin",
			"{\n  \"name\": \"n\",\n  \"plugins\": [\n    {\n      \"type\": \"bridge\"\n    }\n  ]\n}\n",
			"{\n  \"name\": \"n\",\n  \"plugins\": [\n    {\n      \"type\": \"bridge\"\n    },\n    " + ours + "\n  ]\n}\n"},
		{"CRLF line endings",
			"{\"name\":\"n\",\r\n\"plugins\":[\r\n\t{\"type\":\"bridge\"}\r\n]}\r\n",
			"{\"name\":\"n\",\r\n\"plugins\":[\r\n\t{\"type\":\"bridge\"},\r\n\t" + ours + "\r\n]}\r\n"},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			chained, err := Chain([]byte(row.before), []byte(ours))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(string(chained)).To(Equal(row.after))
			unchained, err := Unchain(chained)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(string(unchained)).To(Equal(row.before))
		})
	}
}

// An entry in the settings of an unknown plugin is not part of the chain.
func TestChainIgnoresNestedEntries(t *testing.T) {
	g := NewWithT(t)
	chained, err := Chain([]byte(`{"plugins":[{"type":"b","plugins":[`+ours+`]}],"name":"n"}`), []byte(ours))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(chained)).To(Equal(`{"plugins":[{"type":"b","plugins":[` + ours + `]},` + ours + `],"name":"n"}`))
}

func TestEntryReturnsPluginEntryAndWhetherItIsLast(t *testing.T) {
	for _, row := range []struct {
		name, plugins, entry string
		last                 bool
	}{
		{"none", `{"type":"a"}`, "", false},
		{"last", `{"type":"a"}, { "type": "aether-cni" , "x":1}`, `{ "type": "aether-cni" , "x":1}`, true},
		{"not last", `{"type":"a"},{"type":"aether-cni"},{"type":"b"}`, ours, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			data := `{"name":"n","plugins":[` + row.plugins + `]}`
			entry, last, err := Entry([]byte(data))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(string(entry)).To(Equal(row.entry))
			g.Expect(last).To(Equal(row.last))
			if entry != nil {
				chained, err := Chain([]byte(data), []byte(ours))
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(string(chained)).To(Equal(data), "a configuration that already has the entry is unchanged")
			}
		})
	}
}

func TestChainRejectsInvalidConfigOrEntry(t *testing.T) {
	const good = `{"name":"n","plugins":[{"type":"a"}]}`
	for _, row := range []struct {
		name, data, entry string
		want              error
	}{
		{"empty file", "", ours, ErrMalformed},
		{"truncated file", good[:20], ours, ErrMalformed},
		{"trailing data", good + "}", ours, ErrMalformed},
		{"a byte order mark", "\ufeff" + good, ours, ErrMalformed},
		{"a comment", "// mine\n" + good, ours, ErrMalformed},
		{"not an object", `["plugins",[{"type":"a"}]]`, ours, ErrMalformed},
		{"no name", `{"plugins":[{"type":"a"}]}`, ours, ErrMalformed},
		{"a plugin without a type", `{"name":"n","plugins":[{}]}`, ours, ErrMalformed},
		{"plugins in an object", `{"name":"n","plugins":{"type":"a"}}`, ours, ErrNoPlugins},
		{"an empty list", `{"name":"n","plugins":[ ]}`, ours, ErrNoPlugins},
		{"null", `{"name":"n","plugins":null}`, ours, ErrNoPlugins},
		{"a single plugin", `{"name":"n","type":"bridge"}`, ours, ErrNoPlugins},
		{"a nonexistent CNI version", `{"cniVersion":"0.9.0",` + good[1:], ours, ErrMalformed},
		{"a CNI version that the plugin does not support", `{"cniVersion":"9.0.0",` + good[1:], ours, ErrNewer},
		{"entry: garbage", good, "\x00\x01", ErrEntry},
		{"entry: empty", good, "", ErrEntry},
		{"entry: two objects", good, ours + "," + ours, ErrEntry},
		{"entry: a list", good, "[" + ours + "]", ErrEntry},
		{"entry: another plugin", good, `{"type":"bridge"}`, ErrEntry},
		{"entry: sets cniVersion", good, `{"type":"aether-cni","cniVersion":"1.0.0"}`, ErrEntry},
	} {
		t.Run(row.name, func(t *testing.T) {
			g := NewWithT(t)
			chained, err := Chain([]byte(row.data), []byte(row.entry))
			g.Expect(err).To(MatchError(row.want))
			g.Expect(chained).To(BeNil())
		})
	}
}
