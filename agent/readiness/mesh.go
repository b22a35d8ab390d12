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

package readiness

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	// meshInterval is the pause between two checks of the mesh. It matches the period of the readiness probe.
	meshInterval = time.Second
	// meshTimeout is how long one check may take.
	meshTimeout = 5 * time.Second
	// warnAfter keeps an ordinary start quiet. It matches the time after which the guard taints a Node whose agent has failed.
	warnAfter = 30 * time.Second
	// warningLifetime is how long a warning keeps its text, because an error can differ at each check.
	warningLifetime = 5 * time.Minute
)

var (
	errNotAsked = errors.New("it has not answered yet")
	errNoAnswer = fmt.Errorf("it has not answered within %s", meshTimeout)
)

// Mesh follows the readiness of a custom mesh. The probe and the taint remover read its latest answer, so a mesh that
// hangs blocks neither of them.
type Mesh struct {
	check func(context.Context) error
	log   logr.Logger

	mu sync.Mutex
	// problem is nil while the mesh is ready, and unreadySince is then meaningless.
	problem      error
	unreadySince time.Time
	// warning is the text of a problem that has lasted, from the time warnedAt.
	warning  string
	warnedAt time.Time
}

// WatchMesh calls check in the background until ctx is done, one call at a time. The mesh is unready until its first answer.
// If check is nil, the mesh is always ready.
func WatchMesh(ctx context.Context, check func(context.Context) error, log logr.Logger) *Mesh {
	if check == nil {
		return &Mesh{}
	}

	m := &Mesh{check: check, log: log, problem: errNotAsked, unreadySince: time.Now()}
	go wait.UntilWithContext(ctx, m.ask, meshInterval)
	return m
}

// ask records the answer of one check. A check that ignores its deadline counts as failed until it returns.
func (m *Mesh) ask(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, meshTimeout)
	defer cancel()

	answer := make(chan error, 1)
	go func() { answer <- m.check(ctx) }()
	select {
	case err := <-answer:
		m.record(err)
	case <-time.After(meshTimeout):
		m.record(errNoAnswer)
		<-answer
	}
}

func (m *Mesh) record(problem error) {
	m.mu.Lock()
	defer m.mu.Unlock()

	wasReady := m.problem == nil
	switch {
	case problem == nil && !wasReady:
		m.log.Info("The mesh is ready")
	case problem != nil && (wasReady || errors.Is(m.problem, errNotAsked)):
		m.log.Info("The mesh is not ready", "because", problem.Error())
		m.unreadySince = time.Now()
		m.warnedAt = time.Time{}
	}
	m.problem = problem
}

// Ready returns the reason why the mesh is not ready, or nil.
func (m *Mesh) Ready() error {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.problem == nil {
		return nil
	}
	return fmt.Errorf("the mesh is not ready: %w", m.problem)
}

// Warning returns the message of an Event about a mesh that stays unready, or "".
func (m *Mesh) Warning() string {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.problem == nil || time.Since(m.unreadySince) < warnAfter {
		return ""
	}
	if time.Since(m.warnedAt) >= warningLifetime {
		m.warning = "The mesh is not ready on this Node: " + m.problem.Error()
		m.warnedAt = time.Now()
	}
	return m.warning
}
