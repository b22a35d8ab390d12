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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/failure"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/pages"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/watchloop"
)

const (
	// maxWatchAge is the age at which a watch counts as lost, because its end has not arrived.
	maxWatchAge = watchloop.ShortTimeout + 3*time.Second
	// answerTimeout is how long the API server may take to accept a watch, or to answer a probe instead. It allows
	// for a server that needs 4 seconds for each request.
	answerTimeout = probeDelay + 4250*time.Millisecond
	// probeDelay is how long a watch can be without response headers before a probe is sent.
	probeDelay = time.Second
	// minPatience allows for one attempt on the current socket, and one on a new socket.
	minPatience = 2 * answerTimeout
	// detectionTime is how long a cluster can be silent before its connection is given up. The cluster is then reported
	// as unreachable within 35 seconds.
	detectionTime = maxWatchAge + minPatience
)

var (
	errNoAnswer          = fmt.Errorf("the API server does not answer: %w", context.DeadlineExceeded)
	errKubeconfigChanged = errors.New("the kubeconfig has changed")
	negotiator           = runtime.NewClientNegotiator(clientgoscheme.Codecs.WithoutConversion(), corev1.SchemeGroupVersion)
)

// nodeWatch is the [watchloop.Strategy] for the Nodes of a connection. All its watches are short, because their
// renewals decide whether the Cluster is reachable.
type nodeWatch struct {
	*connection
	// onResponse is called when the API server has accepted or forbidden a request. nodesChanged is true if the Nodes became readable or forbidden.
	onResponse func(nodesChanged bool)
	// hasNewKubeconfig reports whether a new connection would have another kubeconfig.
	hasNewKubeconfig func() bool

	lastResponse time.Time
	// giveUpAt is zero during the first attempt.
	giveUpAt time.Time
	// patience is how long the API server may take to answer the next watch or probe.
	patience time.Duration
}

// Next returns when to list or watch again. It gives up the connection with an error when the first attempt fails,
// the kubeconfig changes or is rejected, or the cluster has been unreachable for too long. Otherwise it also sets
// w.patience, the response timeout of the next attempt.
func (w *nodeWatch) Next(_ context.Context, last watchloop.Attempt) (time.Time, error) {
	pause := max(minRetryDelay-time.Since(last.Began), 0)
	wasReached := !w.lastResponse.IsZero()
	switch {
	case wasReached && w.hasNewKubeconfig():
		w.nodes.setProblem(ErrStale)
		return time.Time{}, errKubeconfigChanged
	case last.Err == nil:
		w.giveUpAt = time.Now().Add(max(detectionTime-time.Since(w.lastResponse), minPatience))
	case apierrors.IsForbidden(last.Err): // The cluster is reachable, and other requests may be allowed.
		w.recordResponse(last.Err)
		pause = minPatience
		w.giveUpAt = time.Now().Add(detectionTime)
	default:
		w.nodes.setProblem(fmt.Errorf("%w: %v", ErrStale, last.Err)) //nolint:errorlint // A reader must not mistake the cause, such as NotFound, for its own result.
		// giveUpAt is zero during the first attempt.
		hasTimeLeft := pause < time.Until(w.giveUpAt)
		if !hasTimeLeft || apierrors.IsUnauthorized(last.Err) {
			return time.Time{}, last.Err
		}
		if failure.IsTimeout(last.Err) {
			w.sockets.CloseAll() // A firewall or load balancer may have dropped the socket without notice.
		}
	}

	next := time.Now().Add(pause)
	w.patience = min(answerTimeout, w.giveUpAt.Sub(next))
	return next, nil
}

// recordResponse records a response of the API server. problem is nil if the cache is current.
func (w *nodeWatch) recordResponse(problem error) {
	w.lastResponse = time.Now()
	previous := w.nodes.problem()
	w.nodes.setProblem(problem)
	wasReadable := previous == nil
	isReadable := problem == nil
	w.onResponse(wasReadable != isReadable || apierrors.IsForbidden(previous) != apierrors.IsForbidden(problem))
}

// List replaces the cached Nodes. It reads the latest version, so the cache never goes back in time.
func (w *nodeWatch) List(ctx context.Context) (version string, err error) {
	isRelist := !w.giveUpAt.IsZero()
	if isRelist { // A list on a dead socket would leave no time to try a new socket.
		if err := w.probe(ctx); err != nil {
			return "", err
		}
	}

	w.patience = RequestTimeout // This applies to the watch that follows the list.
	var all []any
	for page, err := range pages.List[corev1.NodeList](ctx, w.live) {
		if err != nil {
			return "", fmt.Errorf("listing Nodes: %w", err)
		}
		for i := range page.Items {
			all = append(all, trim(&page.Items[i]))
		}
		version = page.ResourceVersion
	}

	w.nodes.change(func(s watchloop.Store) { s.Replace(all) })
	return version, nil
}

// Watch applies the changes after a resourceVersion to the cache, until the watch ends. canResume is false if the Nodes
// must be listed again.
//
// It returns no error if the API server has accepted the watch, or has answered a probe first. A proxy such as nginx
// holds back the headers of a watch until its first event, so their absence does not show an outage.
func (w *nodeWatch) Watch(ctx context.Context, after string, onEvent func(version string)) (canResume bool, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silence := time.AfterFunc(w.patience, func() { cancel(errNoAnswer) })
	defer silence.Stop()

	// Open the watch in the background. pending ends when that has succeeded or failed, or when ctx ends.
	pending, endPending := context.WithCancel(ctx)
	var events *restwatch.Decoder
	var openErr error
	opened := make(chan struct{})
	go func() {
		defer endPending()
		defer close(opened)
		events, openErr = w.open(ctx, after)
	}()

	// Send a probe if the watch is slow to open. If pending ends before the probe does, the result of the watch counts.
	watchloop.Sleep(pending, probeDelay)
	if pending.Err() == nil {
		err = w.probe(pending)
	}
	if pending.Err() != nil {
		<-opened
		err = openErr
	}
	if err != nil {
		return true, errors.Join(err, context.Cause(ctx))
	}

	// The API server has answered. Follow the watch until it ends, or until its end is overdue.
	silence.Reset(maxWatchAge)
	w.recordResponse(nil)

	<-opened
	if openErr == nil {
		canResume = w.follow(events, onEvent)
	}

	endIsOverdue := ctx.Err() != nil
	if endIsOverdue || !canResume { // The watch may have missed changes.
		w.nodes.setProblem(ErrStale)
		return false, nil
	}
	return true, nil
}

// probe sends a short request.
func (w *nodeWatch) probe(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, w.patience, errNoAnswer)
	defer cancel()
	return w.live.List(ctx, &corev1.NodeList{}, client.Limit(1))
}

// open starts a watch at a resourceVersion, and waits for its response headers.
func (w *nodeWatch) open(ctx context.Context, version string) (*restwatch.Decoder, error) {
	address := w.server.JoinPath("api", "v1", "nodes")
	address.RawQuery = url.Values{"watch": {"true"}, "resourceVersion": {version}, "timeoutSeconds": {fmt.Sprint(watchloop.ShortTimeout.Seconds())}}.Encode()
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

// decoderOf returns a decoder for the events in the response to a watch, or an API error if the watch was rejected.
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

// follow applies the events of a watch to the cache until the watch ends.
// canResume is false if it may have missed a change.
func (w *nodeWatch) follow(events *restwatch.Decoder, onEvent func(version string)) (canResume bool) {
	defer events.Close()
	for {
		change, object, err := events.Decode()
		node, isNode := object.(*corev1.Node)
		switch {
		case utilnet.IsProbableEOF(err):
			return true
		case !isNode: // The event is unreadable, or is an error, usually that the version is too old.
			return false
		case change == watch.Bookmark: // Cluster API's in-memory API server sends bookmarks without a request.
		case change == watch.Deleted:
			w.nodes.change(func(s watchloop.Store) { s.Delete(node) })
		default:
			w.nodes.change(func(s watchloop.Store) { s.Set(trim(node)) })
		}
		onEvent(node.ResourceVersion)
	}
}
