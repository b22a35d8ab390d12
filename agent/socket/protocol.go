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

// Package socket is the protocol between the chained CNI plugin and the agent of its
// node: a connection to a Unix socket carries one Request and one answer, both JSON objects,
// and ends.
//
// The plugin runs for each Pod and must start in a few milliseconds: nothing but the
// standard library and the types of containernetworking/cni is imported here, and not
// net/http.
package socket

import (
	"encoding/json"
	"fmt"
	"io"
	"time"

	"github.com/containernetworking/cni/pkg/types"
)

// The commands of the CNI specification that the plugin passes on, as CNI_COMMAND has them. Status
// is how an agent finds out whether one answers: the plugin does not ask.
const (
	Add    = "ADD"
	Check  = "CHECK"
	Del    = "DEL"
	GC     = "GC"
	Status = "STATUS"
)

const (
	// Timeout ends a call. The kubelet gives a sandbox two minutes, and tries again.
	Timeout = 10 * time.Second
	// maxRequest and maxAnswer are in bytes. The longest request is a GC that lists the
	// attachments of a node, about 100 bytes each.
	maxRequestBytes  = 1 << 20
	maxResponseBytes = 64 << 10
)

// Request is what the plugin asks the agent to do.
type Request struct {
	// Command is one of the constants above.
	Command string `json:"command"`
	// Attachment is the one that Add, Check and Del are about. For GC it has the Network
	// alone.
	Attachment
	// Valid are the attachments to the network that GC keeps.
	Valid []types.GCAttachment `json:"valid,omitempty"`
}

// Attachment is an interface of a container in a network. ContainerID and IfName identify
// it.
type Attachment struct {
	// ContainerID, IfName and Netns are CNI_CONTAINERID, CNI_IFNAME and CNI_NETNS. Netns is
	// the path of the sandbox's network namespace; Del may come without.
	ContainerID string `json:"containerID,omitempty"`
	IfName      string `json:"ifName,omitempty"`
	Netns       string `json:"netns,omitempty"`
	// Network is the name of the network configuration.
	Network string `json:"network,omitempty"`
	// Pod is the one that the container is the sandbox of.
	Pod Pod `json:"pod,omitzero"`
	// Config is what the runtime gave the plugin: its network configuration, with
	// prevResult, the result of the plugins before it.
	Config json.RawMessage `json:"config,omitempty"`
}

// Pod is what a runtime tells of a Pod in CNI_ARGS. Others than Kubernetes' tell nothing.
type Pod struct {
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
	UID       string `json:"uid,omitempty"`
}

// answer is empty where the agent did as it was asked.
type response struct {
	Error *types.Error `json:"error,omitempty"`
}

// read reads one message of at most limit bytes.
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

// Answer writes what came of the Request: nil where it was done.
func Answer(conn io.Writer, failure *types.Error) error {
	data, err := json.Marshal(response{Error: failure})
	if err != nil {
		return fmt.Errorf("writing the answer: %w", err)
	}
	if _, err := conn.Write(data); err != nil {
		return fmt.Errorf("sending the answer: %w", err)
	}
	return nil
}
