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

package plugin

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/containernetworking/cni/pkg/skel"
	"github.com/containernetworking/cni/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
)

// parseAttachment reads the Pod, interface and network of a CNI call from its environment variables and
// standard input. It ignores all keys in CNI_ARGS except those that identify the Pod.
func parseAttachment(args *skel.CmdArgs) (socket.Attachment, error) {
	var conf struct {
		Name string `json:"name"`
	}

	if err := decode(args.StdinData, &conf); err != nil {
		return socket.Attachment{}, err
	}

	a := socket.Attachment{
		ContainerID: args.ContainerID,
		IfName:      args.IfName,
		Netns:       args.Netns,
		Network:     conf.Name,
		Config:      args.StdinData,
	}

	for pair := range strings.SplitSeq(args.Args, ";") {
		switch name, value, _ := strings.Cut(pair, "="); name {
		case "K8S_POD_NAMESPACE":
			a.Pod.Namespace = value
		case "K8S_POD_NAME":
			a.Pod.Name = value
		case "K8S_POD_UID":
			a.Pod.UID = value
		}
	}
	return a, nil
}

func decode(config []byte, into any) error {
	if err := json.Unmarshal(config, into); err != nil {
		return types.NewError(types.ErrDecodingFailure, fmt.Sprintf("decoding the network configuration: %v", err), "")
	}
	return nil
}
