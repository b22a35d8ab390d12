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

package property

import (
	"encoding/json"
	"reflect"
	"strings"
	"time"

	"pgregory.net/rapid"
)

// edgeTimes has times that Go decodes. It cannot encode some of them, either as they are or in UTC.
var edgeTimes = []string{
	"2027-01-01T00:00:00Z", "2027-01-01T00:00:00.5+01:00", "0001-01-01T00:00:00Z", "9999-12-31T23:59:59Z",
	"2027-01-01T00:00:00+24:00", "2027-01-01T00:00:00-23:60", "0000-01-01T00:00:00+01:00", "9999-12-31T23:59:59-01:00",
}

// JSON draws a text that a user could store for the type T. It follows the fields of T, so it also covers later ones.
// Its values are often extreme, and its strings are empty or among the given words.
func JSON[T any](t *rapid.T, words ...string) string {
	text, err := json.Marshal(drawValue(t, reflect.TypeFor[T](), append(words, "")))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func drawValue(t *rapid.T, of reflect.Type, words []string) any {
	switch of.Name() { // These types of the packages time and metav1 are encoded as strings.
	case "Time":
		return rapid.SampledFrom(edgeTimes).Draw(t, "time")
	case "Duration":
		return time.Duration(rapid.Int64().Draw(t, "duration")).String()
	}

	switch of.Kind() {
	case reflect.Pointer:
		return drawValue(t, of.Elem(), words)
	case reflect.Slice:
		items := make([]any, rapid.IntRange(0, 2).Draw(t, "length"))
		for i := range items {
			items[i] = drawValue(t, of.Elem(), words)
		}
		return items
	case reflect.Struct:
		fields := map[string]any{}
		for _, field := range reflect.VisibleFields(of) {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if name != "" && rapid.Bool().Draw(t, "has "+name) {
				fields[name] = drawValue(t, field.Type, words)
			}
		}
		return fields
	case reflect.String:
		return rapid.SampledFrom(words).Draw(t, "string")
	case reflect.Bool:
		return rapid.Bool().Draw(t, "boolean")
	default:
		return rapid.Int32().Draw(t, "number")
	}
}
