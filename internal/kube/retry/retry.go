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

// Package retry repeats requests that fail because of concurrent writes.
//
// It replaces k8s.io/client-go/util/retry, which returns nil if the first attempt times out or is canceled. Its callers
// then report a write that may not have happened.
package retry

import (
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
)

var (
	// DefaultRetry makes five attempts in about 40 milliseconds.
	DefaultRetry = wait.Backoff{Steps: 5, Duration: 10 * time.Millisecond, Factor: 1, Jitter: 0.1}
	// DefaultBackoff makes four attempts in about 300 milliseconds.
	DefaultBackoff = wait.Backoff{Steps: 4, Duration: 10 * time.Millisecond, Factor: 5, Jitter: 0.1}
)

// OnError calls attempt until it succeeds, fails with an error that is not retriable, or has been called backoff.Steps
// times. It always returns the result of the last call.
func OnError(backoff wait.Backoff, retriable func(error) bool, attempt func() error) error {
	for {
		err := attempt()
		if err == nil || !retriable(err) || backoff.Steps <= 1 {
			return err
		}
		time.Sleep(backoff.Step())
	}
}

// OnConflict is [OnError] for resourceVersion conflicts.
func OnConflict(backoff wait.Backoff, attempt func() error) error {
	return OnError(backoff, apierrors.IsConflict, attempt)
}
