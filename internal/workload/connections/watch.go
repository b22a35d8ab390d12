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

package connections

import (
	"context"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"net/url"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/streaming"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apimachinery/pkg/watch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	restwatch "k8s.io/client-go/rest/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// detectionTime is how long a cluster can be silent before its connection is given up. The manual promises a report
	// within 35 seconds.
	detectionTime = 33 * time.Second
	// answerTimeout is how long the API server may take to accept a watch.
	answerTimeout = 5 * time.Second
	// minPatience allows for one attempt on the current socket, and one on a new socket.
	minPatience = 2 * answerTimeout
	// maxWatchAge is the age at which a watch is replaced. A quiet watch looks the same as one that hangs in a proxy,
	// which neither TCP keep-alives nor HTTP/2 pings would find. A busy one outlives its credentials.
	maxWatchAge = detectionTime - minPatience
	// serverTimeout lets the API server end the watch first, which keeps an HTTP/1.1 socket usable.
	serverTimeout = maxWatchAge - time.Second

	pageSize = 500
)

var (
	errNoAnswer = errors.New("the API server does not answer")
	errOutdated = errors.New("the kubeconfig has changed")
	negotiator  = runtime.NewClientNegotiator(clientgoscheme.Codecs.WithoutConversion(), corev1.SchemeGroupVersion)
)

// nodeWatch keeps the Nodes of a connection current. It does not use client-go's reflector, which needs several
// goroutines, and reports a request that timed out as an empty watch.
type nodeWatch struct {
	*connection
	// onResponse is called when the API server has accepted or forbidden a watch. nodesChanged is true if the Nodes became readable or forbidden.
	onResponse func(nodesChanged bool)
	// isOutdated reports whether a new connection would have other credentials.
	isOutdated func() bool

	// version is the resourceVersion of the cache. It is empty if the Nodes must be listed.
	version      string
	lastResponse time.Time
}

// run returns when the first attempt fails, the credentials are rejected, or the cluster has been silent for too long.
func (w *nodeWatch) run(ctx context.Context) error {
	var giveUpAt time.Time
	for ctx.Err() == nil {
		next := time.Now().Add(minRetryDelay)
		err := w.attempt(ctx, giveUpAt)
		switch {
		case err == nil:
			giveUpAt = time.Now().Add(max(detectionTime-time.Since(w.lastResponse), minPatience))
		case apierrors.IsForbidden(err): // The cluster is reachable, and other requests may be allowed.
			w.respond(err)
			if w.isOutdated() {
				return errOutdated
			}
			next = time.Now().Add(minPatience)
			giveUpAt = time.Now().Add(detectionTime)
		default:
			w.nodes.setProblem(fmt.Errorf("%w: %v", ErrStale, err)) //nolint:errorlint // A reader must not mistake the cause, such as NotFound, for its own result.
			hasTimeLeft := time.Now().Before(giveUpAt) && next.Before(giveUpAt)
			if !hasTimeLeft || apierrors.IsUnauthorized(err) {
				return err
			}
			if errors.Is(err, errNoAnswer) || errors.Is(err, context.DeadlineExceeded) {
				w.sockets.CloseAll() // A firewall or load balancer may have dropped the socket without notice.
			}
		}
		sleep(ctx, time.Until(next))
	}
	return ctx.Err()
}

// respond records a response of the API server. problem is nil if the cache is current.
func (w *nodeWatch) respond(problem error) {
	w.lastResponse = time.Now()
	previous := w.nodes.problem()
	w.nodes.setProblem(problem)
	wasReadable := previous == nil
	isReadable := problem == nil
	w.onResponse(wasReadable != isReadable || apierrors.IsForbidden(previous) != apierrors.IsForbidden(problem))
}

// attempt lists the Nodes if needed, and follows one watch to its end. It returns nil if the API server accepted that
// watch. giveUpAt is zero for the first attempt.
func (w *nodeWatch) attempt(ctx context.Context, giveUpAt time.Time) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silence := time.AfterFunc(RequestTimeout, func() { cancel(errNoAnswer) })
	defer silence.Stop()
	allow := func(timeout time.Duration) {
		if !giveUpAt.IsZero() {
			timeout = min(timeout, time.Until(giveUpAt))
		}
		silence.Reset(timeout)
	}

	if w.version == "" {
		allow(RequestTimeout)
		if err := w.list(ctx, func() { silence.Reset(RequestTimeout) }); err != nil {
			return errors.Join(err, context.Cause(ctx))
		}
		silence.Reset(RequestTimeout)
	} else {
		allow(answerTimeout)
	}
	events, err := w.open(ctx)
	if apierrors.IsGone(err) || apierrors.IsResourceExpired(err) {
		w.version = ""
	}
	if err != nil {
		return errors.Join(err, context.Cause(ctx))
	}
	defer events.Close()
	silence.Reset(maxWatchAge)
	w.respond(nil)
	for more := true; more; {
		more = w.applyNext(ctx, events)
	}
	if w.version == "" { // The watch has missed changes.
		w.nodes.setProblem(ErrStale)
	}
	return nil
}

// list replaces the cached Nodes. It reads the latest version, so the cache never goes back in time.
func (w *nodeWatch) list(ctx context.Context, onPage func()) error {
	var all []*corev1.Node
	for next := ""; ; onPage() {
		page := &corev1.NodeList{}
		if err := w.live.List(ctx, page, client.Limit(pageSize), client.Continue(next)); err != nil {
			return fmt.Errorf("listing Nodes: %w", err)
		}
		for i := range page.Items {
			all = append(all, trim(&page.Items[i]))
		}
		next = page.Continue
		if next == "" {
			w.nodes.replace(all)
			w.version = page.ResourceVersion
			return nil
		}
	}
}

// open starts a watch at the version of the cache.
func (w *nodeWatch) open(ctx context.Context) (*restwatch.Decoder, error) {
	address := w.server.JoinPath("api", "v1", "nodes")
	address.RawQuery = url.Values{"watch": {"true"}, "resourceVersion": {w.version}, "timeoutSeconds": {fmt.Sprint(serverTimeout.Seconds())}}.Encode()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept", runtime.ContentTypeProtobuf+","+runtime.ContentTypeJSON)
	response, err := (&http.Client{Transport: w.config.Transport}).Do(request)
	if err != nil {
		return nil, fmt.Errorf("watching Nodes: %w", err)
	}
	events, err := decoderOf(response)
	if err != nil {
		_ = response.Body.Close()
		return nil, fmt.Errorf("watching Nodes: %w", err)
	}
	return events, nil
}

func decoderOf(response *http.Response) (*restwatch.Decoder, error) {
	if response.StatusCode != http.StatusOK {
		return nil, apierrors.NewGenericServerResponse(response.StatusCode, "watch", corev1.Resource("nodes"), "", response.Status, 0, false)
	}
	mediaType, parameters, err := mime.ParseMediaType(response.Header.Get("Content-Type"))
	if err != nil {
		return nil, err
	}
	objects, frames, framer, err := negotiator.StreamDecoder(mediaType, parameters)
	if err != nil {
		return nil, err
	}
	return restwatch.NewDecoder(streaming.NewDecoder(framer.NewFrameReader(response.Body), frames), objects), nil
}

// applyNext waits for an event and applies it to the cache. It returns false if the watch has ended.
func (w *nodeWatch) applyNext(ctx context.Context, events *restwatch.Decoder) bool {
	change, object, err := events.Decode()
	if err != nil {
		if ctx.Err() == nil && !utilnet.IsProbableEOF(err) {
			w.version = "" // The next watch could fail at the same event.
		}
		return false
	}
	node, isNode := object.(*corev1.Node)
	switch {
	case !isNode: // The event is an error, usually that the version is too old.
		w.version = ""
		return false
	case change == watch.Deleted:
		w.nodes.delete(node.Name)
	default:
		w.nodes.set(trim(node))
	}
	w.version = node.ResourceVersion
	return true
}
