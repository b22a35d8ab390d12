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
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

func (s *Server) dispatch(ctx context.Context, request socket.Request) error {
	switch request.Command {
	case socket.Add:
		return s.add(ctx, request.Attachment)
	case socket.Check:
		return s.check(ctx, request.Attachment)
	case socket.Del:
		return s.del(ctx, request.Attachment, "the container runtime sent a DEL request")
	case socket.GC:
		return s.gc(ctx, request.Network, request.Valid)
	case socket.Status:
		return nil
	}
	return types.NewError(types.ErrInvalidEnvironmentVariables, fmt.Sprintf("the Aether agent does not support the command %q", request.Command), "")
}

// add handles CNI ADD: it sets up the Pod's networking and, on success, saves the attachment to disk.
// Nothing needs to be saved after a failure, because the container runtime then sends a DEL, which
// also cleans up unknown attachments.
func (s *Server) add(ctx context.Context, a socket.Attachment) error {
	defer s.store.lock(a)()
	recorded, ok := s.store.get(a)
	if ok && recorded.Netns == a.Netns {
		return nil // The runtime has loaded both the inline entry and the drop-in.
	}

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
			"Pods that started before Aether was installed are not attached until they are recreated.")
	case recorded.Netns != a.Netns:
		return types.NewError(types.ErrInvalidNetNS,
			fmt.Sprintf("interface %s of container %s is attached in sandbox %s, not in %s", a.IfName, a.ContainerID, recorded.Netns, a.Netns), "")
	}
	return s.Network.Check(ctx, a)
}

// del handles CNI DEL: it tears down the Pod's networking and deletes the attachment saved on disk. It
// also succeeds for an unknown attachment, as the CNI specification requires.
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

	s.Log.Info("Detached a Pod", append(logValues(a), "reason", reason)...)
	return nil
}

// gc handles CNI GC: it detaches every attachment of the given network that is not listed in valid.
// Other networks are unaffected, because container runtimes send a separate GC for each network.
func (s *Server) gc(ctx context.Context, network string, valid []types.GCAttachment) error {
	keep := sets.New(valid...)
	var errs []error
	for _, a := range s.store.all() {
		if a.Network == network && !keep.Has(types.GCAttachment{ContainerID: a.ContainerID, IfName: a.IfName}) {
			errs = append(errs, s.del(ctx, a, "the container runtime's GC request does not list the attachment"))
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
