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

package providers

import (
	"context"
	"errors"
	"net"
	"net/http"
	"regexp"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// DryRunUnsupported is part of the API server's error message for a webhook that has side effects.
const DryRunUnsupported = "does not support dry run"

// DryRunBlocker matches webhook and quota errors that prevent the API server from completing a dry run.
var DryRunBlocker = regexp.MustCompile(`failed calling webhook .*|admission webhook .* ` + DryRunUnsupported + `|(exceeded|status unknown for) quota: [^,]+`)

// IsInconclusive reports whether an error is unrelated to the validity of the object. That includes
// transient errors, an unreachable API server or webhook, and a webhook that does not support dry runs.
func IsInconclusive(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		var network net.Error // context.DeadlineExceeded also implements net.Error.
		return errors.As(err, &network) || errors.Is(err, context.Canceled)
	}

	code := status.Status().Code
	switch code {
	case http.StatusUnauthorized, http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests:
		return true
	default:
		return code >= http.StatusInternalServerError ||
			DryRunBlocker.MatchString(err.Error())
	}
}
