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
	"context"
	"io"
	"net/http"
	"strings"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

const plainMachine = `{` + machineKind + `,"metadata":{"name":"a"}}`

// clientsOf returns controller-runtime's client and the one of this package.
func clientsOf(t testing.TB, s server, example client.Object) (standard, onePass client.Client) {
	config := &rest.Config{Host: "https://server.invalid", QPS: -1}
	options := client.Options{HTTPClient: &http.Client{Transport: s}, Scheme: scheme, Mapper: mapperOf(example)}
	standard, err := client.New(config, options)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	onePass, err = NewClient(config, options, kinds...)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return standard, onePass
}

// results holds the objects and the errors that a Get and two status patches leave behind.
type results struct {
	Read, Patched, Parent, Body client.Object
	ReadErr, PatchErr, BodyErr  error
}

func sendAll(ctx context.Context, c client.Client, example client.Object) results {
	outdated := func() client.Object {
		o := example.DeepCopyObject().(client.Object)
		o.SetNamespace("team")
		o.SetName("outdated")
		o.SetLabels(map[string]string{"outdated": "true"})
		return o
	}
	patch := client.RawPatch(types.MergePatchType, []byte(`{}`))
	r := results{Read: outdated(), Patched: outdated(), Parent: outdated(), Body: outdated()}
	r.ReadErr = c.Get(ctx, client.ObjectKeyFromObject(r.Read), r.Read)
	r.PatchErr = c.Status().Patch(ctx, r.Patched, patch)
	r.BodyErr = c.Status().Patch(ctx, r.Parent, patch, client.WithSubResourceBody(r.Body))
	return r
}

func TestClientEqualsClientGoForRandomObjects(t *testing.T) {
	for _, example := range examples {
		t.Run(example.GetObjectKind().GroupVersionKind().Kind, func(t *testing.T) {
			var body []byte
			standard, onePass := clientsOf(t, func(*http.Request) (*http.Response, error) {
				return respond(http.StatusOK, runtime.ContentTypeJSON, bytes.NewReader(body)), nil
			}, example)

			property.Check(t, func(t *rapid.T) {
				g := NewWithT(t)
				body = mustMarshal(drawObject(t, example))
				want := sendAll(t.Context(), standard, example)
				g.Expect(want.ReadErr).NotTo(HaveOccurred())
				g.Expect(sendAll(t.Context(), onePass, example)).To(Equal(want))

				body = drawDamage(t, body)
				g.Expect(sendAll(t.Context(), onePass, example)).To(Equal(sendAll(t.Context(), standard, example)))
			})
		})
	}
}

// FuzzClientEqualsClientGo checks that a client returns the same result as client-go for any successful response.
func FuzzClientEqualsClientGo(f *testing.F) {
	for _, seed := range []string{
		plainMachine,
		plainMachine + "\n",
		plainMachine + plainMachine,
		expired,
		`{` + machineKind + `,"KIND":"Cluster"}`,
		`{` + machineKind + `,"later":1}`,
		`{"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster"}`,
		`{"metadata":{"name":"a"}}`,
		`null`,
		`<html>`,
		``,
	} {
		f.Add(seed)
	}
	var body string
	standard, onePass := clientsOf(f, func(*http.Request) (*http.Response, error) {
		return respond(http.StatusOK, runtime.ContentTypeJSON, strings.NewReader(body)), nil
	}, machine)
	f.Fuzz(func(t *testing.T, input string) {
		body = input
		NewWithT(t).Expect(sendAll(t.Context(), onePass, machine)).To(Equal(sendAll(t.Context(), standard, machine)))
	})
}

func TestClientFailsLikeClientGo(t *testing.T) {
	for name, row := range map[string]struct {
		code        int
		contentType string
		body        string
		err         error
	}{
		"a Status":                     {code: http.StatusGone, contentType: runtime.ContentTypeJSON, body: expired, err: io.EOF},
		"an object with an error code": {code: http.StatusConflict, contentType: runtime.ContentTypeJSON, body: plainMachine, err: io.EOF},
		"an object of an unknown type": {code: http.StatusOK, contentType: "text/html", body: plainMachine, err: io.EOF},
		"a cut response":               {code: http.StatusOK, contentType: runtime.ContentTypeJSON, body: plainMachine[:40], err: io.ErrUnexpectedEOF},
		"a reset after the last byte":  {code: http.StatusOK, contentType: runtime.ContentTypeJSON, body: plainMachine, err: syscall.ECONNRESET},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			standard, onePass := clientsOf(t, func(*http.Request) (*http.Response, error) {
				return respond(row.code, row.contentType, io.MultiReader(strings.NewReader(row.body), &failsOnce{row.err})), nil
			}, machine)
			want := sendAll(t.Context(), standard, machine)
			g.Expect(want.ReadErr).To(HaveOccurred())
			g.Expect(sendAll(t.Context(), onePass, machine)).To(Equal(want))
		})
	}
}

func TestClientDecodesAPlainObjectItself(t *testing.T) {
	g := NewWithT(t)
	var receivers []*objectResponse
	_, onePass := clientsOf(t, func(request *http.Request) (*http.Response, error) {
		r, found := request.Context().Value(receiverKey{}).(*objectResponse)
		if found {
			receivers = append(receivers, r)
		}
		return respond(http.StatusOK, runtime.ContentTypeJSON, strings.NewReader(plainMachine)), nil
	}, machine)

	sendAll(t.Context(), onePass, machine)
	g.Expect(receivers).To(HaveLen(2), "the Get, and the patch without a body")
	for _, r := range receivers {
		g.Expect(r.isDecoded).To(BeTrue())
	}
}
