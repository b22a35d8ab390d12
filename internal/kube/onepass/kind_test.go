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

package onepass

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/randfill"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

func mustMarshal(value any) []byte {
	data, err := json.Marshal(value)
	utilruntime.Must(err)
	return data
}

// drawObject returns an object in which most fields have random values.
func drawObject(t *rapid.T, example client.Object) runtime.Object {
	rawJSON := func(c randfill.Continue) []byte { return mustMarshal(map[string]any{c.String(0): c.Int63()}) }
	o := example.DeepCopyObject()
	randfill.NewWithSeed(rapid.Int64().Draw(t, "seed")).NilChance(0.1).NumElements(0, 2).Funcs(
		func(raw *runtime.RawExtension, c randfill.Continue) { raw.Raw = rawJSON(c) },
		func(raw *apiextensionsv1.JSON, c randfill.Continue) { raw.Raw = rawJSON(c) },
		func(fields *metav1.FieldsV1, c randfill.Continue) { fields.SetRawBytes(rawJSON(c)) },
	).Fill(o)
	o.GetObjectKind().SetGroupVersionKind(example.GetObjectKind().GroupVersionKind())
	return o
}

func drawEvent(t *rapid.T, example client.Object) []byte {
	o := drawObject(t, example)
	eventType := rapid.SampledFrom([]watch.EventType{watch.Added, watch.Modified, watch.Deleted, watch.Bookmark}).Draw(t, "type")
	return append(mustMarshal(map[string]any{"type": eventType, "object": o}), '\n')
}

// objectsIn returns the JSON objects in a value, including the value itself.
func objectsIn(value any) (objects []map[string]any) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			objects = append(objects, objectsIn(item)...)
		}
	case map[string]any:
		if len(value) > 0 {
			objects = append(objects, value)
		}
		for _, name := range slices.Sorted(maps.Keys(value)) {
			objects = append(objects, objectsIn(value[name])...)
		}
	}
	return objects
}

// drawDamage changes one field of an event or an object, or adds a field with a similar name.
func drawDamage(t *rapid.T, event []byte) []byte {
	var content any
	decoder := json.NewDecoder(bytes.NewReader(event))
	decoder.UseNumber()
	utilruntime.Must(decoder.Decode(&content))
	objects := objectsIn(content)
	parent := objects[rapid.IntRange(0, len(objects)-1).Draw(t, "parent")]
	name := rapid.SampledFrom(slices.Sorted(maps.Keys(parent))).Draw(t, "name")
	const duplicate = "duplicate of the name"
	newName := rapid.SampledFrom([]string{name, strings.ToUpper(name), name + "Later", duplicate}).Draw(t, "new name")
	value := rapid.SampledFrom([]string{`null`, `null`, `{}`, `[]`, `[null]`, `""`, `"1"`, `1`, `1e2`, `true`, `"\ud800"`, "\"\xff\""}).Draw(t, "value")
	parent[newName] = json.RawMessage(value)
	return bytes.Replace(mustMarshal(content), mustMarshal(duplicate), mustMarshal(name), 1)
}

func TestWatchEqualsClientGoForRandomObjects(t *testing.T) {
	for _, example := range examples {
		t.Run(example.GetObjectKind().GroupVersionKind().Kind, func(t *testing.T) {
			var stream []byte
			serve := func(contentType string) server {
				return func(*http.Request) (*http.Response, error) {
					return respond(http.StatusOK, contentType, iotest.HalfReader(bytes.NewReader(stream))), nil
				}
			}
			standard := sourceOf(t, serve(runtime.ContentTypeJSON), example)
			onePass := sourceOf(t, serve(runtime.ContentTypeJSON), example, kinds...)
			// With this content type, the fallback to client-go fails, so only the one-pass decoder can produce events.
			onePassAlone := sourceOf(t, serve(runtime.ContentTypeProtobuf), example, kinds...)

			property.Check(t, func(t *rapid.T) {
				g := NewWithT(t)
				first := drawEvent(t, example)
				second := drawEvent(t, example)
				stream = slices.Concat(first, second)
				want := watchAll(t.Context(), standard)
				g.Expect(want.Events).To(HaveExactElements(Not(HaveField("Type", watch.Error)), Not(HaveField("Type", watch.Error))))
				g.Expect(watchAll(t.Context(), onePassAlone)).To(Equal(want))

				stream = slices.Concat(first, drawDamage(t, second), first)
				g.Expect(watchAll(t.Context(), onePass)).To(Equal(watchAll(t.Context(), standard)))
			})
		})
	}
}
