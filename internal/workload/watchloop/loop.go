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

// Package watchloop keeps a cache current with short watches.
//
// A quiet watch looks the same as one that a proxy has lost, and neither TCP keep-alives nor HTTP/2 pings find the
// loss. Each watch therefore asks the API server to end it after [ServerTimeout]. If that end has not arrived at
// [MaxAge], the watch is mute: the client ends it, and lists the objects again.
//
// client-go's reflector trusts a watch for as long as it is open. It also reads its first list from a watch, which a
// proxy can buffer.
package watchloop

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
)

const (
	// ServerTimeout is the timeoutSeconds of each watch in a workload cluster.
	ServerTimeout = 20 * time.Second
	// MaxAge is the age at which the client ends a watch, even if its response headers have not arrived.
	MaxAge = ServerTimeout + 3*time.Second

	// clockTolerance allows for an API server whose clock runs faster.
	clockTolerance = time.Second

	// Failed attempts are repeated with exponential backoff from minDelay to ServerTimeout, plus jitter.
	minDelay = time.Second
	jitter   = 0.1
)

var (
	errMute     = errors.New("the end of a watch did not arrive, so a proxy may have lost its events")
	errCutShort = errors.New("a watch ended early without an event")
)

// Source fills the cache of one kind of object.
type Source interface {
	// List replaces the cached objects, and returns their resourceVersion.
	List(ctx context.Context) (version string, err error)
	// Watch applies the changes after a resourceVersion until the API server or ctx ends the watch, and returns the
	// last resourceVersion. It must ask for [ServerTimeout] and for bookmarks.
	Watch(ctx context.Context, after string) (version string, err error)
}

// Run lists and watches until ctx is done. It passes each failed request or mute watch to onFailure, and then lists again.
func Run(ctx context.Context, source Source, onFailure func(error)) {
	version := ""
	for delay := minDelay; ctx.Err() == nil; delay = min(2*delay, ServerTimeout) {
		began := time.Now()
		var err error
		version, err = attempt(ctx, source, version)
		switch {
		case ctx.Err() != nil:
			return
		case err == nil:
			delay = minDelay
		case errors.Is(err, errCutShort), apierrors.IsGone(err), apierrors.IsResourceExpired(err):
			ctrl.LoggerFrom(ctx).V(2).Info("Listing the objects again", "reason", err.Error())
		default:
			onFailure(err)
		}
		select {
		case <-ctx.Done():
		case <-time.After(wait.Jitter(delay, jitter) - time.Since(began)):
		}
	}
}

// attempt lists the objects if version is empty, and follows one watch to its end. It returns the version at which the
// next watch can start, or an empty version with an error.
func attempt(ctx context.Context, source Source, version string) (_ string, err error) {
	if version == "" {
		if version, err = source.List(ctx); err != nil {
			return "", err
		}
	}
	began := time.Now()
	ctx, cancel := context.WithTimeout(ctx, MaxAge)
	defer cancel()
	last, err := source.Watch(ctx, version)
	// client-go reports a request that got no response as a watch without events.
	wasCutShort := last == version && time.Since(began) < ServerTimeout-clockTolerance
	switch {
	case ctx.Err() != nil:
		return "", errMute
	case err != nil:
		return "", err
	case wasCutShort:
		return "", errCutShort
	default:
		return last, nil
	}
}
