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

package kubelet

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/cloudinit"
)

// join is a machine's first boot, which runs its bootstrap data as cloud-init would. It is canceled if the node stops.
type join struct {
	done chan struct{}
	// trouble is why the node failed to join, or empty after a success. It is set before done is closed.
	trouble string
}

func bootstrap(node *nodes.Node, config *cloudinit.Config) *join {
	j := &join{done: make(chan struct{})}
	go func() {
		defer close(j.done)
		tail, err := run(context.Background(), node, config)
		if err != nil {
			tail = err.Error()
		}
		j.trouble = withoutTokens(tail)
	}()
	return j
}

func (j *join) state() (starting bool, trouble string) {
	select {
	case <-j.done:
		return false, j.trouble
	default:
		return true, ""
	}
}

const (
	// success is the sentinel file that marks a successful bootstrap in Cluster API's contract.
	success = "/run/cluster-api/bootstrap-success.complete"
	console = "/var/log/cloud-init-output.log"
	// environment holds the environment variables of the bootstrap commands. /opt/bin comes first in the PATH, so that
	// kubeadm runs the node's systemctl script instead of the host's systemctl.
	environment = "HOME=/root PATH=/opt/bin:/run/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
)

// run executes the bootstrap data. If the node fails to join, it returns the end of the output.
func run(ctx context.Context, node *nodes.Node, config *cloudinit.Config) (tail string, err error) {
	if err := node.WaitForBoot(ctx); err != nil {
		return "", err
	}
	if err := execute(ctx, node, "bootcmd", config.BootCommands); err != nil {
		return "", err
	}
	for i := range config.Files {
		if err := write(ctx, node, &config.Files[i]); err != nil {
			return "", err
		}
	}
	if err := execute(ctx, node, "runcmd", config.Commands); err != nil {
		return "", err
	}
	return node.Run(ctx, "bash", "-c", fmt.Sprintf("[ -e %s ] || tail -n 12 %s", success, console))
}

// execute runs the commands in one shell, and continues after a failure.
func execute(ctx context.Context, node *nodes.Node, name string, commands []string) error {
	script := "/var/lib/cloud/instance/scripts/" + name
	file := &cloudinit.File{Path: script, Permissions: "0700", Content: "#!/bin/sh\n" + strings.Join(commands, "\n") + "\n"}
	if err := write(ctx, node, file); err != nil {
		return err
	}
	_, err := node.Run(ctx, "bash", "-c", fmt.Sprintf("env -i %s sh %s >>%s 2>&1 </dev/null || true", environment, script, console))
	return err
}

// write writes a file on the node. The path may contain symlinks.
func write(ctx context.Context, node *nodes.Node, file *cloudinit.File) error {
	data, err := file.Data()
	if err != nil {
		return err
	}
	mode, err := file.Mode()
	if err != nil {
		return err
	}
	owner, redirect := file.Owner, ">"
	if owner == "" {
		owner = "root:root"
	}
	if file.Append {
		redirect = ">>"
	}
	_, err = node.RunWithInput(ctx, bytes.NewReader(data), "bash", "-c",
		`set -e; mkdir -p "$(dirname "$1")"; cat `+redirect+`"$1"; chmod "$2" "$1"; chown "$3" "$1"`, "write", file.Path, fmt.Sprintf("%o", mode), owner)
	return err
}

// token matches a bootstrap token, which is a secret.
var token = regexp.MustCompile(`\b[a-z0-9]{6}\.[a-z0-9]{16}\b`)

func withoutTokens(text string) string {
	return token.ReplaceAllString(strings.TrimSpace(text), "(token)")
}
