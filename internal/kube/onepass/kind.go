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
	"reflect"
	"slices"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
)

// Kind decodes the events of one Go type.
type Kind struct {
	goType reflect.Type
	// decode reads the next event. It returns false if client-go could get another result.
	decode func(*jsontext.Decoder, schema.GroupVersionKind) (event watch.Event, isPlain bool)
}

// object constrains a runtime.Object to be a pointer to S.
type object[S any] interface {
	*S
	runtime.Object
}

// KindOf returns the Kind of the API type S. Add each type to the tests of this package, because JSON v2 reads some
// fields differently, such as numbers in a field of type any.
func KindOf[S any, T object[S]]() Kind {
	return Kind{goType: reflect.TypeFor[T](), decode: decode[S, T]}
}

// wireEvent is an event as the API server sends it. It collects the unknown names beside "type" and beside "kind",
// because client-go ignores case when it looks for the kind.
type wireEvent[S any] struct {
	Type   watch.EventType `json:"type"`
	Object struct {
		Known   *S             `json:",embed"`
		Unknown jsontext.Value `json:",embed"`
	} `json:"object"`
	Unknown jsontext.Value `json:",embed"`
}

var typesWithObject = []watch.EventType{watch.Added, watch.Modified, watch.Deleted, watch.Bookmark}

// decode relies on the strict defaults of JSON v2. They reject duplicate names and invalid UTF-8, which client-go accepts.
func decode[S any, T object[S]](decoder *jsontext.Decoder, gvk schema.GroupVersionKind) (watch.Event, bool) {
	var event wireEvent[S]
	if err := json.UnmarshalDecode(decoder, &event); err != nil {
		return watch.Event{}, false
	}
	o := T(event.Object.Known)
	hasUnknownNames := len(event.Unknown) > 0 || len(event.Object.Unknown) > 0
	isWatchedKind := o != nil && o.GetObjectKind().GroupVersionKind() == gvk
	if hasUnknownNames || !isWatchedKind || !slices.Contains(typesWithObject, event.Type) {
		return watch.Event{}, false
	}
	o.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{}) // client-go also clears it.
	return watch.Event{Type: event.Type, Object: o}, true
}
