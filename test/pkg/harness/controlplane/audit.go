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

package controlplane

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// auditPolicy logs Pod evictions, reads of single Secrets and CRDs, and requests for Nodes, Events and the objects of
// Cluster API and this provider. Writes are logged on arrival and on completion, and other requests only on
// completion. Requests to barrierPath show how far the log has been written.
const auditPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
- level: Metadata
  nonResourceURLs: ["` + barrierPath + `"]
  omitStages: [RequestReceived]
- level: Metadata
  verbs: [create, update, patch, delete, deletecollection]
  resources: &logged
  - group: ""
    resources: ["nodes", "nodes/*", "events", "pods/eviction"]
  - group: events.k8s.io
  - group: 5spot.finos.org
  - group: cluster.x-k8s.io
  - group: addons.cluster.x-k8s.io
  - group: bootstrap.cluster.x-k8s.io
  - group: controlplane.cluster.x-k8s.io
  - group: infrastructure.cluster.x-k8s.io
  - group: runtime.cluster.x-k8s.io
- level: Metadata
  resources: *logged
  omitStages: [RequestReceived]
- level: Metadata
  verbs: [get]
  resources:
  - {group: "", resources: [secrets]}
  - {group: apiextensions.k8s.io}
  omitStages: [RequestReceived]
- level: None
`

const (
	barrierPath = "/harness-audit-barrier"
	auditFile   = "audit.json"

	// pendingWriteTimeout limits the wait for a pending write to appear as completed. A write that has taken effect
	// completes immediately. Others may be blocked by a webhook or lost with a killed API server.
	pendingWriteTimeout = time.Second
)

// AuditEvent is a request that the API server has completed.
type AuditEvent struct {
	// Verb is the Kubernetes verb: get, list, watch, create, update, patch, delete,
	// deletecollection.
	Verb string
	// Group, Resource, Subresource, Namespace and Name identify the target, and are empty if they do not apply. A
	// create request only has a Name if the object has one.
	Group       string
	Resource    string
	Subresource string
	Namespace   string
	Name        string
	User        string
	UserAgent   string
	// FieldManager and DryRun come from the request's URL.
	FieldManager string
	DryRun       bool
	RequestURI   string
	// Code is the HTTP status code of the response.
	Code int
	// Received and Answered are the API server's timestamps, with microsecond precision.
	Received time.Time
	Answered time.Time
}

// Write reports whether the request is a write that is not a dry run.
func (e AuditEvent) Write() bool {
	return !e.DryRun && slices.Contains([]string{"create", "update", "patch", "delete", "deletecollection"}, e.Verb)
}

// auditLog reads the API server's audit log incrementally.
type auditLog struct {
	path string

	mu       sync.Mutex
	offset   int64
	events   []AuditEvent
	barriers map[string]bool
	barrier  int
	// pending maps the audit ID of each pending write to its arrival time.
	pending map[string]time.Time
}

// Audit returns the completed requests that match filter, in order of completion. A nil filter matches all. Unless
// the API server is stopped, the result includes every request that completed, and every write that became
// visible, before the call. Watches appear when they end. It requires Options.Audit.
func (cp *ControlPlane) Audit(filter func(AuditEvent) bool) ([]AuditEvent, error) {
	if cp.audit == nil {
		return nil, errors.New("reading the audit log: the control plane was started without Options.Audit")
	}
	if err := cp.auditBarrier(); err != nil {
		return nil, fmt.Errorf("reading the audit log: %w", err)
	}
	return cp.audit.filtered(filter), nil
}

// auditBarrier sends a marker request and waits until it appears in the log. The API server logs each request
// right after its response, so earlier requests precede the marker. It also waits for pending writes, because
// their effect can be visible before they are logged.
func (cp *ControlPlane) auditBarrier() error {
	if !cp.joined && cp.apiServer.running() == nil {
		return cp.audit.read()
	}
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	marker, began := cp.audit.nextBarrier(), time.Now()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, cp.admin.Host+barrierPath+"?marker="+marker, nil)
	if err != nil {
		return err
	}
	response, err := cp.probe.Do(request)
	if err != nil {
		return fmt.Errorf("sending the marker request: %w", err)
	}
	if err := response.Body.Close(); err != nil {
		return err
	}
	again := time.NewTicker(5 * time.Millisecond)
	defer again.Stop()
	for {
		if err := cp.audit.read(); err != nil {
			return err
		}
		if cp.audit.passed(marker) && !cp.audit.hasPendingWrite(began) {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for the log to catch up: %w", ctx.Err())
		case <-again.C:
		}
	}
}

func newAuditLog(path string) *auditLog {
	return &auditLog{path: path, barriers: map[string]bool{}, pending: map[string]time.Time{}}
}

func (l *auditLog) nextBarrier() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.barrier++
	return fmt.Sprintf("%d-%d", os.Getpid(), l.barrier)
}

func (l *auditLog) passed(marker string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.barriers[marker]
}

// hasPendingWrite reports whether a write that arrived before the given time is still pending.
func (l *auditLog) hasPendingWrite(before time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, received := range l.pending {
		if received.Before(before) && time.Since(received) < pendingWriteTimeout {
			return true
		}
	}
	return false
}

func (l *auditLog) filtered(filter func(AuditEvent) bool) []AuditEvent {
	l.mu.Lock()
	defer l.mu.Unlock()
	var found []AuditEvent
	for _, event := range l.events {
		if filter == nil || filter(event) {
			found = append(found, event)
		}
	}
	return found
}

// read parses the complete lines that were appended since the last call.
func (l *auditLog) read() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	file, err := os.Open(l.path)
	if errors.Is(err, os.ErrNotExist) {
		return nil // nothing was logged yet
	}
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	if _, err := file.Seek(l.offset, io.SeekStart); err != nil {
		return err
	}
	added, err := io.ReadAll(file)
	if err != nil {
		return err
	}
	whole := bytes.LastIndexByte(added, '\n') + 1
	for line := range bytes.Lines(added[:whole]) {
		if err := l.parseLine(line); err != nil {
			return err
		}
	}
	l.offset += int64(whole)
	return nil
}

// wireEvent is the part of audit.k8s.io/v1 Event that is read here.
type wireEvent struct {
	AuditID    string
	Stage      string
	Verb       string
	RequestURI string
	UserAgent  string
	User       struct{ Username string }
	ObjectRef  struct {
		APIGroup    string
		Resource    string
		Subresource string
		Namespace   string
		Name        string
	}
	ResponseStatus           struct{ Code int }
	RequestReceivedTimestamp metav1.MicroTime
	StageTimestamp           metav1.MicroTime
}

// parseLine parses a log line. It records a request only on completion, because writes and watches are also logged when
// they start.
func (l *auditLog) parseLine(line []byte) error {
	var wire wireEvent
	if err := json.Unmarshal(line, &wire); err != nil {
		return fmt.Errorf("line at byte %d: %w", l.offset, err)
	}
	switch wire.Stage {
	case "RequestReceived":
		l.pending[wire.AuditID] = wire.RequestReceivedTimestamp.Time
		return nil
	case "ResponseComplete", "Panic":
		delete(l.pending, wire.AuditID)
	default:
		return nil
	}
	uri, err := url.Parse(wire.RequestURI)
	if err != nil {
		return fmt.Errorf("line at byte %d: %w", l.offset, err)
	}
	query := uri.Query()
	if uri.Path == barrierPath {
		l.barriers[query.Get("marker")] = true
		return nil
	}
	l.events = append(l.events, AuditEvent{
		Verb:         wire.Verb,
		Group:        wire.ObjectRef.APIGroup,
		Resource:     wire.ObjectRef.Resource,
		Subresource:  wire.ObjectRef.Subresource,
		Namespace:    wire.ObjectRef.Namespace,
		Name:         wire.ObjectRef.Name,
		User:         wire.User.Username,
		UserAgent:    wire.UserAgent,
		FieldManager: query.Get("fieldManager"),
		DryRun:       query.Has("dryRun"),
		RequestURI:   wire.RequestURI,
		Code:         wire.ResponseStatus.Code,
		Received:     wire.RequestReceivedTimestamp.Time,
		Answered:     wire.StageTimestamp.Time,
	})
	return nil
}
