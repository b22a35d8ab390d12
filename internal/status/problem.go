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

package status

import (
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// Problem is an error that needs user action. It has a reason for a condition,
// and a message that explains the fix.
type Problem struct{ Reason, Message string }

// NewProblem returns a Problem.
func NewProblem(reason, message string) *Problem { return &Problem{reason, message} }

func (p *Problem) Error() string { return p.Message }

// AsProblem returns the problem that err wraps, or a new problem with the given reason. For an RBAC error,
// the message explains how to grant the missing permission.
func AsProblem(reason string, err error) *Problem {
	var p *Problem
	switch {
	case errors.As(err, &p):
		return p
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), " cannot "):
		// Check the message to recognize RBAC errors, because quotas and webhooks also return Forbidden.
		return &Problem{reason, fmt.Sprintf("%v. To grant the manager this permission, create a ClusterRole labelled "+
			"5spot.finos.org/aggregate-to-manager: \"true\"", err)}
	default:
		return &Problem{reason, err.Error()}
	}
}
