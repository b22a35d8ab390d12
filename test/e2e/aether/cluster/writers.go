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

package cluster

import (
	"bytes"
	"context"
	"errors"
	"os"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/conflist"
)

// Rewrite replaces a CNI configuration file with a copy that lacks Aether's entry, as its owner does when it starts.
// It does not write a file that has no entry.
func Rewrite(file string) error {
	before, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	after, err := conflist.Unchain(before)
	if err != nil || bytes.Equal(before, after) {
		return err
	}
	if err := os.WriteFile(file+".new", after, 0o600); err != nil {
		return err
	}
	return os.Rename(file+".new", file)
}

// KeepRewriting imitates Cilium, which restores its file after every change.
func KeepRewriting(ctx context.Context, file string) (stop func() error) {
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() {
		ended <- wait.PollUntilContextCancel(ctx, 20*time.Millisecond, true, func(context.Context) (bool, error) { return false, Rewrite(file) })
	}()
	return func() error {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			return err
		}
		return nil
	}
}
