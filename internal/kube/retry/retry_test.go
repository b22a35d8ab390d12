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

package retry

import (
	"context"
	"errors"
	"fmt"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
)

func TestOnConflictReturnsTheResultOfTheLastAttempt(t *testing.T) {
	conflict := apierrors.NewConflict(schema.GroupResource{}, "a", errors.New("modified"))
	timeout := fmt.Errorf("writing: %w", context.DeadlineExceeded)
	for name, results := range map[string][]error{
		"success":                    {nil},
		"success after a conflict":   {conflict, nil},
		"only conflicts":             {conflict, conflict, conflict},
		"a timeout":                  {timeout},
		"a cancellation":             {context.Canceled},
		"a timeout after a conflict": {conflict, timeout},
	} {
		t.Run(name, func(t *testing.T) {
			attempts := 0
			err := OnConflict(wait.Backoff{Steps: 3}, func() error {
				attempts++
				return results[attempts-1]
			})
			want := results[len(results)-1]
			if attempts != len(results) || !errors.Is(err, want) {
				t.Errorf("got %v after %d attempts, want %v after %d", err, attempts, want, len(results))
			}
		})
	}
}
