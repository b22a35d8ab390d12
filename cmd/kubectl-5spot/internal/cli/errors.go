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

package cli

import (
	"errors"
	"net"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/live"
)

// IsNotFound reports whether a [live.Reader] has found no such object.
func IsNotFound(err error) bool {
	return errors.As(err, new(live.NotFoundError))
}

// IsTemporary reports whether a request failed because the API server is unreachable, overloaded or restarting.
func IsTemporary(err error) bool {
	var response apierrors.APIStatus
	isServerError := errors.As(err, &response) && response.Status().Code >= http.StatusInternalServerError
	return IsUnreachable(err) || isServerError || apierrors.IsTooManyRequests(err)
}

// IsUnreachable reports whether a request received no response.
func IsUnreachable(err error) bool {
	return errors.As(err, new(net.Error))
}

// ErrUnhealthy makes the plugin exit with ExitUnhealthy, so that scripts can tell it from a failure of the command.
var ErrUnhealthy = errors.New("the fleet has a problem, or a part of it could not be checked")

// ExitUnhealthy is the exit code for [ErrUnhealthy].
const ExitUnhealthy = 2
