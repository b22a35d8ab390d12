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
// client-go's reflector trusts a watch for as long as it stays open. Neither TCP keep-alives nor HTTP/2 pings find a watch that
// a proxy has lost, so a gate would decide from outdated Pods.
package watchloop

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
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

// Strategy sends the requests of [Loop], and decides when to send the next ones.
type Strategy interface {
	// List replaces the cached objects, and returns their resourceVersion.
	List(ctx context.Context) (version string, err error)
	// Watch applies the changes after a resourceVersion until the watch ends, and passes each version to onEvent.
	Watch(ctx context.Context, after string, onEvent func(version string)) (canResume bool, err error)
	// Next returns the time of the next attempt, or an error that ends the loop.
	Next(ctx context.Context, last Attempt) (time.Time, error)
}

// Attempt is the result of one watch, and of the list before it if there was one.
type Attempt struct {
	Began time.Time
	Err   error
	// NeedsList is true if the next attempt starts with a list.
	NeedsList bool
	// isRejected is true if Err says that the version of the watch is too old.
	isRejected bool
}

// Loop lists the objects, and then starts each watch at the last version of the previous one. It lists again if the API
// server rejects that version, or the watch cannot be resumed. It returns when ctx is done or the strategy gives up.
func Loop(ctx context.Context, strategy Strategy) error {
	var version string
	attempt := Attempt{NeedsList: true}
	for ctx.Err() == nil {
		attempt = Attempt{Began: time.Now(), NeedsList: attempt.NeedsList}
		if attempt.NeedsList {
			version, attempt.Err = strategy.List(ctx)
		}
		if attempt.Err == nil {
			canResume, err := strategy.Watch(ctx, version, func(latest string) { version = latest })
			attempt.Err = err
			attempt.isRejected = apierrors.IsGone(err) || apierrors.IsResourceExpired(err)
			attempt.NeedsList = attempt.isRejected || !canResume || version == ""
		}
		next, err := strategy.Next(ctx, attempt)
		if err != nil {
			return err
		}
		Sleep(ctx, time.Until(next))
	}
	return ctx.Err()
}

// Sleep waits until the duration has passed or ctx ends.
func Sleep(ctx context.Context, duration time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(duration):
	}
}

// Source fills the cache of one kind of object.
type Source interface {
	// List replaces the cached objects, and returns their resourceVersion.
	List(ctx context.Context) (version string, err error)
	// Watch applies the changes after a resourceVersion until the API server or ctx ends the watch. It must ask for
	// bookmarks, and pass the resourceVersion of each change and each bookmark to onEvent.
	Watch(ctx context.Context, after string, timeoutSeconds int64, onEvent func(version string)) error
}

// Run runs [Loop] with long watches until ctx is done. Each call of onFailure is followed by a list.
//
// A watch lasts 5 to 10 minutes, as in client-go, and the next one resumes at its last version. The loop does not trust a
// watch that has been silent for [MaxSilence].
//
// One silent or broken watch proves no fault. An API server sends no bookmarks unless etcd reports progress, and many
// proxies close idle requests. The loop therefore resumes with a short watch, whose end must arrive. It lists the
// objects again only if that watch fails too, or if the API server rejects the version. If a proxy mutes every
// watch, that list follows after about 150 seconds.
func Run(ctx context.Context, source Source, onFailure func(error)) {
	_ = Loop(ctx, &longWatches{Source: source, onFailure: onFailure}) // The only error is that of ctx.
}

// LogFailure logs an error that [Run] has passed to onFailure, unless the manager has closed the connection. It does so for
// each new kubeconfig, and reports a real outage itself.
func LogFailure(ctx context.Context, err error, kind string) {
	if !errors.Is(err, clustercache.ErrClusterNotConnected) {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to watch objects, retrying", "kind", kind)
	}
}

// longWatches is the [Strategy] of [Run].
type longWatches struct {
	Source
	onFailure func(error)
	delay     time.Duration
	// isInDoubt is true if the last watch did not work.
	isInDoubt bool
}

func (l *longWatches) Next(ctx context.Context, last Attempt) (time.Time, error) {
	l.delay = min(max(2*l.delay, minDelay), ShortTimeout)
	hasFailed := last.Err != nil && last.NeedsList && !last.isRejected
	switch {
	case ctx.Err() != nil:
	case hasFailed:
		l.onFailure(last.Err)
	case !l.isInDoubt:
		l.delay = minDelay
	case last.NeedsList:
		ctrl.LoggerFrom(ctx).V(2).Info("Listing the objects again, because their watch could not be resumed")
	}
	return last.Began.Add(wait.Jitter(l.delay, jitter)), nil
}

// Watch follows one watch. It has worked if it ends without an error, either after an event or at its timeout.
func (l *longWatches) Watch(ctx context.Context, after string, onEvent func(version string)) (canResume bool, err error) {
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
	err = l.Source.Watch(ctx, after, int64(timeout.Seconds()), func(version string) {
		onEvent(version)
		hadEvent = true
		silence.Reset(MaxSilence)
	})
	isMute := ctx.Err() != nil
	// client-go reports a request that got no response as a watch without events.
	reachedTimeout := time.Since(began) >= timeout-clockTolerance
	worked := !isMute && err == nil && (hadEvent || reachedTimeout)
	canResume = worked || !l.isInDoubt
	l.isInDoubt = !worked
	if isMute {
		return canResume, nil
	}
	return canResume, err
}
