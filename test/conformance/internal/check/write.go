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

package check

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
)

// outageLimit is how long the helpers of Cluster API's e2e framework repeat a write.
const outageLimit = 3 * time.Minute

// write calls send until it succeeds, is rejected, or has failed for outageLimit or Options.Timeout, whichever is
// shorter. An attempt can take effect although its response is an error or is lost, so send learns whether it repeats one.
func (r *Run) write(ctx context.Context, send func(isRepeat bool) error) error {
	limit := min(outageLimit, r.options.Timeout)
	deadline := time.Now().Add(limit)
	isRepeat := false
	return wait.PollUntilContextCancel(ctx, pollInterval, true, func(ctx context.Context) (bool, error) {
		err := send(isRepeat)
		switch {
		case err == nil || isRejection(err) || ctx.Err() != nil:
			return true, err
		case time.Now().After(deadline):
			return false, fmt.Errorf("repeated a write for %s, but it still fails: %w", limit, err)
		case !isRepeat:
			r.printf("Repeating a failed write for up to %s: %v", limit, err)
		}
		isRepeat = true
		return false, nil
	})
}

// isRejection reports whether the API server has answered that the request itself is wrong or not allowed. For an
// unreachable webhook, it answers with a server error instead.
func isRejection(err error) bool {
	var response apierrors.APIStatus
	if !errors.As(err, &response) {
		return false
	}
	code := response.Status().Code
	return code < http.StatusInternalServerError && code != http.StatusTooManyRequests
}
