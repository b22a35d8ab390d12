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

// Package watchloop keeps a cache current with few requests, even behind a proxy that loses watches.
//
// A watch lasts 5 to 10 minutes, as in client-go, and the next one resumes at its last version. Unlike client-go's
// reflector, the loop does not trust a watch that has been silent for [MaxSilence], because neither TCP keep-alives nor
// HTTP/2 pings find a watch that a proxy has lost.
//
// One silent or broken watch proves no fault. An API server sends no bookmarks unless etcd reports progress, and many
// proxies close idle requests. The loop therefore resumes with a short watch, whose end must arrive. It lists the
// objects again only if that watch fails too, or if the API server rejects the version.
package watchloop

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
)

const (
	// ShortTimeout is the duration of a watch whose end shows that the API server is reachable.
	ShortTimeout = 20 * time.Second
	// MaxSilence is how long a watch may deliver nothing. The API server sends a bookmark every minute.
	MaxSilence = 75 * time.Second
	// ListTimeout limits each list request, because a proxy can lose its response as it can lose a watch.
	ListTimeout = 23 * time.Second

	// A long watch lasts between longTimeout and twice that time.
	longTimeout = 5 * time.Minute
	// clockTolerance allows for an API server whose clock runs faster.
	clockTolerance = time.Second

	// Failed attempts are repeated with exponential backoff from minDelay to ShortTimeout, plus jitter.
	minDelay = time.Second
	jitter   = 0.1
)

// Source fills the cache of one kind of object.
type Source interface {
	// List replaces the cached objects, and returns their resourceVersion.
	List(ctx context.Context) (version string, err error)
	// Watch applies the changes after a resourceVersion until the API server or ctx ends the watch. It must ask for
	// bookmarks, and pass the resourceVersion of each change and each bookmark to onEvent.
	Watch(ctx context.Context, after string, timeoutSeconds int64, onEvent func(version string)) error
}

// loop is the state of [Run].
type loop struct {
	source Source
	// version is the resourceVersion of the cache. It is empty if the objects must be listed.
	version string
	// isInDoubt is true if the last watch did not work.
	isInDoubt bool
}

// Run lists and watches until ctx is done. Each call of onFailure is followed by a list.
func Run(ctx context.Context, source Source, onFailure func(error)) {
	l := &loop{source: source}
	for delay := minDelay; ctx.Err() == nil; delay = min(2*delay, ShortTimeout) {
		began := time.Now()
		err := l.attempt(ctx)
		switch {
		case ctx.Err() != nil:
			return
		case err != nil:
			onFailure(err)
		case !l.isInDoubt:
			delay = minDelay
		case l.version == "":
			ctrl.LoggerFrom(ctx).V(2).Info("Listing the objects again, because their watch could not be resumed")
		}
		select {
		case <-ctx.Done():
		case <-time.After(wait.Jitter(delay, jitter) - time.Since(began)):
		}
	}
}

// attempt lists the objects if needed, and follows one watch to its end. It returns the error to report, if any.
func (l *loop) attempt(ctx context.Context) error {
	if l.version == "" {
		version, err := l.source.List(ctx)
		if err != nil {
			return err
		}
		l.version = version
	}
	worked, err := l.watch(ctx)
	failedTwice := l.isInDoubt && !worked
	l.isInDoubt = !worked
	switch {
	case apierrors.IsGone(err), apierrors.IsResourceExpired(err):
		l.version = ""
	case failedTwice:
		l.version = ""
		return err
	}
	return nil
}

// watch follows one watch. It has worked if it ends without an error, either after an event or at its timeout.
func (l *loop) watch(ctx context.Context) (worked bool, err error) {
	timeout := ShortTimeout
	if !l.isInDoubt {
		timeout = wait.Jitter(longTimeout, 1)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	silence := time.AfterFunc(MaxSilence, cancel)
	defer silence.Stop()
	began := time.Now()
	hadEvent := false
	err = l.source.Watch(ctx, l.version, int64(timeout.Seconds()), func(version string) {
		l.version = version
		hadEvent = true
		silence.Reset(MaxSilence)
	})
	if ctx.Err() != nil {
		return false, nil
	}
	// client-go reports a request that got no response as a watch without events.
	reachedTimeout := time.Since(began) >= timeout-clockTolerance
	return err == nil && (hadEvent || reachedTimeout), err
}
