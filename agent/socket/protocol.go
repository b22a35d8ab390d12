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

// Package socket implements the protocol between the chained CNI plugin and the agent on the same
// node. Each Unix socket connection carries one JSON request and one JSON response.
//
// The plugin is executed for every Pod and must start within a few milliseconds. This package
// therefore imports only the CNI types and the standard library, excluding net/http.
package socket

import (
	"encoding/json"
	"fmt"
	"io"
	"time"

	"github.com/containernetworking/cni/pkg/types"
)

// These are the CNI commands, as they appear in CNI_COMMAND. The plugin forwards all of them except
// Status, which the agent uses to check that the socket is being served.
const (
	Add    = "ADD"
	Check  = "CHECK"
	Del    = "DEL"
	GC     = "GC"
	Status = "STATUS"
)

const (
	// Timeout is the maximum duration of a call. It is well below the two minutes that the kubelet
	// allows for creating a sandbox before it retries.
	Timeout = 10 * time.Second
	// maxRequestBytes and maxResponseBytes limit the message size. The largest request is a GC, which
	// lists every attachment on the node at about 100 bytes each.
	maxRequestBytes  = 1 << 20
	maxResponseBytes = 64 << 10
)

// Request is a CNI command that the plugin forwards to the agent.
type Request struct {
	// Command is Add, Check, Del, GC or Status.
	Command string `json:"command"`
	// Attachment is the target of an Add, Check or Del. For GC, only its Network field is set.
	Attachment
	// Valid lists the attachments that a GC request must keep.
	Valid []types.GCAttachment `json:"valid,omitempty"`
}

// Attachment describes a container's interface on a CNI network. It is identified by ContainerID and
// IfName.
type Attachment struct {
	// ContainerID, IfName and Netns hold CNI_CONTAINERID, CNI_IFNAME and CNI_NETNS. Netns is the path
	// of the sandbox's network namespace, and may be empty in a Del request.
	ContainerID string `json:"containerID,omitempty"`
	IfName      string `json:"ifName,omitempty"`
	Netns       string `json:"netns,omitempty"`
	// Network is the name of the network configuration.
	Network string `json:"network,omitempty"`
	// Pod identifies the Pod that the sandbox belongs to.
	Pod Pod `json:"pod,omitzero"`
	// Config is the network configuration that the container runtime passed to the plugin. It includes
	// prevResult, the result of the preceding plugins in the chain.
	Config json.RawMessage `json:"config,omitempty"`
}

// Pod is the Pod identity that the container runtime passes in CNI_ARGS. It is empty for containers
// that Kubernetes does not manage.
type Pod struct {
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
	UID       string `json:"uid,omitempty"`
}

// response is the agent's reply to a Request. It is empty on success.
type response struct {
	Error *types.Error `json:"error,omitempty"`
}

// readMessage decodes one JSON message of at most limit bytes.
func readMessage(r io.Reader, limit int64, message any) error {
	limited := &io.LimitedReader{R: r, N: limit}
	err := json.NewDecoder(limited).Decode(message)
	if err != nil && limited.N == 0 {
		return fmt.Errorf("the message is longer than %d bytes", limit)
	}
	return err
}

// Receive reads the Request on a connection that the agent accepted.
func Receive(conn io.Reader) (Request, error) {
	var request Request
	if err := readMessage(conn, maxRequestBytes, &request); err != nil {
		return Request{}, types.NewError(types.ErrDecodingFailure, fmt.Sprintf("reading the request: %v", err), "")
	}
	return request, nil
}

// Answer writes the response to a Request. A nil failure means success.
func Answer(conn io.Writer, failure *types.Error) error {
	data, err := json.Marshal(response{Error: failure})
	if err != nil {
		return fmt.Errorf("encoding the response: %w", err)
	}
	if _, err := conn.Write(data); err != nil {
		return fmt.Errorf("sending the response: %w", err)
	}
	return nil
}
