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

package server

import (
	"context"
	"errors"
	"fmt"

	"github.com/containernetworking/cni/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

func (s *Server) dispatch(ctx context.Context, request socket.Request) error {
	switch request.Command {
	case socket.Add:
		return s.add(ctx, request.Attachment)
	case socket.Check:
		return s.check(ctx, request.Attachment)
	case socket.Del:
		return s.del(ctx, request.Attachment, "the runtime deleted it")
	case socket.GC:
		return s.gc(ctx, request.Network, request.Valid)
	case socket.Status:
		return nil
	}
	return types.NewError(types.ErrInvalidEnvironmentVariables, fmt.Sprintf("the Aether agent knows no command %q", request.Command), "")
}

// add records what the network has done, not what it is to do: a runtime deletes what it
// failed to add, and then the network is asked to detach it, recorded or not.
func (s *Server) add(ctx context.Context, a socket.Attachment) error {
	defer s.store.lock(a)()
	if err := s.Network.Attach(ctx, a); err != nil {
		return err
	}
	if err := s.store.put(a); err != nil {
		return types.NewError(types.ErrIOFailure, err.Error(), "")
	}
	s.Log.Info("Attached a Pod", logValues(a)...)
	return nil
}

func (s *Server) check(ctx context.Context, a socket.Attachment) error {
	defer s.store.lock(a)()
	recorded, ok := s.store.get(a)
	switch {
	case !ok:
		return types.NewError(types.ErrUnknownContainer,
			fmt.Sprintf("Aether has not attached interface %s of container %s", a.IfName, a.ContainerID),
			"Pods from before Aether was installed are not attached until they are made anew.")
	case recorded.Netns != a.Netns:
		return types.NewError(types.ErrInvalidNetNS,
			fmt.Sprintf("interface %s of container %s is attached in sandbox %s, not in %s", a.IfName, a.ContainerID, recorded.Netns, a.Netns), "")
	}
	return s.Network.Check(ctx, a)
}

// del succeeds for what is not attached, as the CNI specification asks.
func (s *Server) del(ctx context.Context, a socket.Attachment, reason string) error {
	defer s.store.lock(a)()
	recorded, ok := s.store.get(a)
	if ok {
		a = recorded
	}
	if err := s.Network.Detach(ctx, a); err != nil {
		return err
	}
	if !ok {
		return nil
	}
	if err := s.store.remove(a); err != nil {
		return types.NewError(types.ErrIOFailure, err.Error(), "")
	}
	s.Log.Info("Detached a Pod", append(logValues(a), "why", reason)...)
	return nil
}

// gc detaches what a network has no more. Runtimes collect each of their networks by
// itself: the list says nothing of the others.
func (s *Server) gc(ctx context.Context, network string, valid []types.GCAttachment) error {
	keep := make(map[types.GCAttachment]bool, len(valid))
	for _, v := range valid {
		keep[v] = true
	}
	var errs []error
	for _, a := range s.store.all() {
		if a.Network == network && !keep[types.GCAttachment{ContainerID: a.ContainerID, IfName: a.IfName}] {
			errs = append(errs, s.del(ctx, a, "the runtime does not list it"))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return types.NewError(types.ErrInternal, err.Error(), "")
	}
	return nil
}

func logValues(a socket.Attachment) []any {
	return []any{"pod", a.Pod.Namespace + "/" + a.Pod.Name, "containerID", a.ContainerID, "interface", a.IfName, "sandbox", a.Netns}
}
