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
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"testing/iotest"
	"testing/synctest"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

const (
	machineKind = `"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Machine"`
	plain       = `{"type":"ADDED","object":{` + machineKind + `,"metadata":{"name":"a"}}}` + "\n"
	expired     = `{"apiVersion":"v1","kind":"Status","status":"Failure","reason":"Expired","code":410}`
)

func modified(fields string) string {
	return `{"type":"MODIFIED","object":{` + machineKind + `,` + fields + "}}\n"
}

// FuzzWatchEqualsClientGo checks that a watch returns the same result as client-go for any input between two valid
// events.
func FuzzWatchEqualsClientGo(f *testing.F) {
	for _, seed := range []string{
		plain,
		strings.TrimSpace(plain),
		plain[:40],
		`{"type":"ERROR","object":` + expired + `}`,
		`{"type":"ERROR","object":{` + machineKind + `}}`,
		`{"type":"OTHER","object":{` + machineKind + `}}`,
		`{"type":"BOOKMARK","object":{` + machineKind + `,"metadata":{"resourceVersion":"9","annotations":{"k8s.io/initial-events-end":"true"}}}}`,
		`{"object":{` + machineKind + `},"type":"DELETED"}`,
		`{"Type":"ADDED","object":{` + machineKind + `}}`,
		`{"type":"ADDED","Kind":"Status","object":{` + machineKind + `}}`,
		`{"type":"ADDED","object":{"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster"}}`,
		`{"type":"ADDED","object":{"apiVersion":"cluster.x-k8s.io/v9","kind":"Machine"}}`,
		`{"type":"ADDED","object":{"metadata":{"name":"a"}}}`,
		`{"type":"ADDED","object":null}`,
		`{"type":"ADDED"}`,
		`null`,
		`[]`,
		`<html>`,
		modified(`"KIND":"Cluster"`),
		modified(`"later":1`),
		modified(`"spec":{"later":{"a":[1]},"ClusterName":"a","cluster_name":"b"}`),
		modified(`"spec":{"clusterName":"a","clusterName":null},"spec":{"version":"v1"}`),
		modified(`"metadata":{"name":"` + "\xff" + `"}`),
		modified(`"metadata":{"name":"\ud800","n\u0061mespace":"\u0000"}`),
		modified(`"metadata":{"labels":{"a":null},"finalizers":[null],"creationTimestamp":null,"deletionTimestamp":null},"spec":null`),
		modified(`"metadata":{"labels":{},"finalizers":[],"managedFields":[{"fieldsV1":{ "f:a" : {} }},{"fieldsV1":null}]}`),
		modified(`"metadata":{"generation":1.0}`),
		modified(`"metadata":{"generation":-0}`),
		modified(`"metadata":{"generation":"1"}`),
		modified(`"metadata":{"creationTimestamp":"yesterday"}`),
		modified(`"spec":{"minReadySeconds":2147483648}`),
	} {
		f.Add(seed)
	}
	var stream string
	s := func(*http.Request) (*http.Response, error) {
		return respond(http.StatusOK, runtime.ContentTypeJSON, strings.NewReader(stream)), nil
	}
	standard := sourceOf(f, s, machine)
	onePass := sourceOf(f, s, machine, kinds...)
	f.Fuzz(func(t *testing.T, input string) {
		stream = plain + input + plain
		NewWithT(t).Expect(watchAll(t.Context(), onePass)).To(Equal(watchAll(t.Context(), standard)))
	})
}

func TestWatchEqualsClientGoWhereverTheStreamIsCut(t *testing.T) {
	const stream = plain + plain
	var body func() io.Reader
	s := func(*http.Request) (*http.Response, error) {
		return respond(http.StatusOK, runtime.ContentTypeJSON, body()), nil
	}
	standard := sourceOf(t, s, machine)
	onePass := sourceOf(t, s, machine, kinds...)
	for _, cause := range []error{io.EOF, io.ErrUnexpectedEOF, syscall.ECONNRESET, context.DeadlineExceeded, context.Canceled, errors.New("stream error")} {
		for length := range len(stream) + 1 {
			failsWithLastBytes := func() io.Reader {
				return iotest.DataErrReader(io.MultiReader(strings.NewReader(stream[:length]), iotest.ErrReader(cause)))
			}
			failsAfterLastBytes := func() io.Reader { return io.MultiReader(strings.NewReader(stream[:length]), &failsOnce{cause}) }
			for _, body = range []func() io.Reader{failsWithLastBytes, failsAfterLastBytes} {
				NewWithT(t).Expect(watchAll(t.Context(), onePass)).To(Equal(watchAll(t.Context(), standard)), "%v after %d bytes", cause, length)
			}
		}
	}
}

// failsOnce returns its error, and then io.EOF.
type failsOnce struct{ err error }

func (r *failsOnce) Read([]byte) (int, error) {
	err := r.err
	r.err = io.EOF
	return 0, err
}

func TestWatchSendsAndRetriesRequestsLikeClientGo(t *testing.T) {
	for name, row := range map[string]struct {
		code        int
		contentType string
		retryAfter  string
		err         error
		requests    int
	}{
		"a Status":               {code: http.StatusGone, contentType: runtime.ContentTypeJSON, requests: 1},
		"the page of a proxy":    {code: http.StatusBadGateway, contentType: "text/html", requests: 1},
		"a login page":           {code: http.StatusOK, contentType: "text/html", requests: 1},
		"Retry-After":            {code: http.StatusTooManyRequests, contentType: runtime.ContentTypeJSON, retryAfter: "1", requests: 2},
		"a closed connection":    {err: io.EOF, requests: 2},
		"an unreachable address": {err: syscall.ECONNREFUSED, requests: 1},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				run := func(kinds ...Kind) (result outcome, requests []string) {
					s := func(request *http.Request) (*http.Response, error) {
						requests = append(requests, request.URL.String()+" "+request.Header.Get("Accept"))
						if len(requests) > 1 {
							return respond(http.StatusOK, runtime.ContentTypeJSON, strings.NewReader(plain)), nil
						}
						if row.err != nil {
							return nil, row.err
						}
						response := respond(row.code, row.contentType, strings.NewReader(expired))
						response.Header.Set("Retry-After", row.retryAfter)
						return response, nil
					}
					result = watchAll(t.Context(), sourceOf(t, s, machine, kinds...))
					return result, requests
				}
				want, wantRequests := run()
				got, requests := run(kinds...)
				g := NewWithT(t)
				g.Expect(got).To(Equal(want))
				g.Expect(requests).To(Equal(wantRequests))
				g.Expect(requests).To(HaveLen(row.requests))
			})
		})
	}
}

// synctest fails the test if a goroutine remains.
func TestStopClosesTheResponseAndEndsAllGoroutines(t *testing.T) {
	for name, stream := range map[string]string{
		"while reading":             plain[:40],
		"while sending":             plain + plain,
		"after client-go took over": modified(`"later":1`) + plain,
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				body, writer := io.Pipe()
				s := func(*http.Request) (*http.Response, error) {
					return respond(http.StatusOK, runtime.ContentTypeJSON, body), nil
				}
				w, err := sourceOf(t, s, machine, kinds...).WatchWithContext(t.Context(), metav1.ListOptions{})
				g.Expect(err).NotTo(HaveOccurred())
				go func() { _, _ = io.WriteString(writer, stream) }()
				synctest.Wait()

				w.Stop()
				w.Stop()
				synctest.Wait()
				g.Expect(w.ResultChan()).To(BeClosed())
				g.Expect(io.WriteString(writer, plain)).Error().To(MatchError(io.ErrClosedPipe))
			})
		})
	}
}

func TestWatchDeliversAnEventWithoutWaitingForMoreData(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		body, writer := io.Pipe()
		s := func(*http.Request) (*http.Response, error) {
			return respond(http.StatusOK, runtime.ContentTypeJSON, body), nil
		}
		w, err := sourceOf(t, s, machine, kinds...).WatchWithContext(t.Context(), metav1.ListOptions{})
		g.Expect(err).NotTo(HaveOccurred())
		defer w.Stop()
		g.Expect(io.WriteString(writer, strings.TrimSpace(plain))).Error().NotTo(HaveOccurred())
		synctest.Wait()
		g.Expect(w.ResultChan()).To(Receive())
	})
}
