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
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// Kind decodes the objects of one Go type. decodeEvent returns false if client-go could get another result. It relies on
// the strict defaults of JSON v2, which reject duplicate names and invalid UTF-8. client-go accepts both.
type Kind struct {
	goType      reflect.Type
	decodeEvent func(*jsontext.Decoder, schema.GroupVersionKind) (event watch.Event, isPlain bool)
}

// object constrains a runtime.Object to be a pointer to S.
type object[S any] interface {
	*S
	runtime.Object
}

// KindOf returns the Kind of the API type S. Add each type to the tests of this package, because JSON v2 reads some
// fields differently, such as numbers in a field of type any.
func KindOf[S any, T object[S]]() Kind {
	return Kind{goType: reflect.TypeFor[T](), decodeEvent: decodeEvent[S, T]}
}

// find returns the Kind of an object and its API name, or false if it is none of the kinds.
func find(kinds []Kind, o runtime.Object, scheme *runtime.Scheme) (Kind, schema.GroupVersionKind, bool) {
	for _, kind := range kinds {
		if kind.goType == reflect.TypeOf(o) {
			gvk, err := apiutil.GVKForObject(o, scheme)
			return kind, gvk, err == nil
		}
	}
	return Kind{}, schema.GroupVersionKind{}, false
}

// wireObject is an object as the API server sends it. It collects the unknown names beside "kind", because client-go
// ignores case when it looks for the kind.
type wireObject[S any, T object[S]] struct {
	Known   *S             `json:",embed"`
	Unknown jsontext.Value `json:",embed"`
}

// plain returns the object, or false if it has unknown names or is of another kind.
func (w wireObject[S, T]) plain(gvk schema.GroupVersionKind) (runtime.Object, bool) {
	o := T(w.Known)
	if o == nil || len(w.Unknown) > 0 || o.GetObjectKind().GroupVersionKind() != gvk {
		return nil, false
	}
	o.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{}) // client-go also clears it.
	return o, true
}

// wireEvent is an event as the API server sends it.
type wireEvent[S any, T object[S]] struct {
	Type    watch.EventType  `json:"type"`
	Object  wireObject[S, T] `json:"object"`
	Unknown jsontext.Value   `json:",embed"`
}

var typesWithObject = []watch.EventType{watch.Added, watch.Modified, watch.Deleted, watch.Bookmark}

func decodeEvent[S any, T object[S]](decoder *jsontext.Decoder, gvk schema.GroupVersionKind) (watch.Event, bool) {
	var event wireEvent[S, T]
	if err := json.UnmarshalDecode(decoder, &event); err != nil {
		return watch.Event{}, false
	}
	o, isPlain := event.Object.plain(gvk)
	if !isPlain || len(event.Unknown) > 0 || !slices.Contains(typesWithObject, event.Type) {
		return watch.Event{}, false
	}
	return watch.Event{Type: event.Type, Object: o}, true
}
