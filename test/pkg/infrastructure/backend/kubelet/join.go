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

// join is the first start of a machine, which does what its bootstrap data says, as cloud-init
// has it done. It ends with the node.
type join struct {
	done chan struct{}
	// trouble is why the node has not joined, empty where it has; set before done is closed.
	trouble string
}

func bootstrap(node *nodes.Node, config *cloudinit.Config) *join {
	j := &join{done: make(chan struct{})}
	go func() {
		defer close(j.done)
		said, err := run(context.Background(), node, config)
		if err != nil {
			said = err.Error()
		}
		j.trouble = withoutTokens(said)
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
	// success is where a bootstrap provider has a machine say that it joined, by Cluster API's
	// contract.
	success = "/run/cluster-api/bootstrap-success.complete"
	console = "/var/log/cloud-init-output.log"
	// environment has the service manager that kubeadm is to find before this machine's own.
	environment = "HOME=/root PATH=/opt/bin:/run/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
)

// run does what a machine is told to, and returns the end of what was printed, or nothing where
// the node has joined.
func run(ctx context.Context, node *nodes.Node, config *cloudinit.Config) (said string, err error) {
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

// execute runs commands one after the other in one shell, whatever becomes of each.
func execute(ctx context.Context, node *nodes.Node, name string, commands []string) error {
	script := "/var/lib/cloud/instance/scripts/" + name
	file := &cloudinit.File{Path: script, Permissions: "0700", Content: "#!/bin/sh\n" + strings.Join(commands, "\n") + "\n"}
	if err := write(ctx, node, file); err != nil {
		return err
	}
	_, err := node.Run(ctx, "bash", "-c", fmt.Sprintf("env -i %s sh %s >>%s 2>&1 </dev/null || true", environment, script, console))
	return err
}

// write writes a file on the node, where a path may lead over symbolic links.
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

// token is the secret with which a machine joins.
var token = regexp.MustCompile(`\b[a-z0-9]{6}\.[a-z0-9]{16}\b`)

func withoutTokens(text string) string {
	return token.ReplaceAllString(strings.TrimSpace(text), "(token)")
}
