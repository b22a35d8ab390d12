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

package memo

import (
	"context"
	"reflect"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Requests lets concurrent callers share equal requests to one API server. For example, the objects of one schedule
// transition all read the same schedule. The zero value is ready to use.
type Requests struct {
	reads Reads[readKey, runtime.Object]
}

// Reader returns a reader for typed objects. Each caller gets a read that started after its call, so the result is as
// current as that of a request of its own.
func (r *Requests) Reader(apiServer client.Reader) client.Reader {
	return sharedReader{apiServer, &r.reads}
}

type sharedReader struct {
	apiServer client.Reader
	reads     *Reads[readKey, runtime.Object]
}

// readKey identifies a request by the type of its result, and by the key of the object or the options of the list.
type readKey struct {
	kind   reflect.Type
	target string
}

func (r sharedReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	return r.share(ctx, key.String(), o, func() error { return r.apiServer.Get(ctx, key, o, options...) })
}

func (r sharedReader) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	all := (&client.ListOptions{}).ApplyOptions(options)
	return r.share(ctx, all.Namespace+"/"+all.AsListOptions().String(), list, func() error { return r.apiServer.List(ctx, list, options...) })
}

// share fills an object, either by calling read or with a copy of another caller's result.
func (r sharedReader) share(ctx context.Context, target string, into runtime.Object, read func() error) error {
	result, err := r.reads.Get(ctx, readKey{reflect.TypeOf(into), target}, Freshness{}, func() (runtime.Object, error) {
		err := read()
		return into.DeepCopyObject(), err
	})
	if err == nil {
		reflect.ValueOf(into).Elem().Set(reflect.ValueOf(result.DeepCopyObject()).Elem())
	}
	return err
}
