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

package prometheus

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// StartAlertmanager starts a single Alertmanager that listens on address and keeps its files in dir. It does not wait
// until the server is ready.
func StartAlertmanager(ctx context.Context, out io.Writer, dir, address string, configuration []byte) (*process.Process, error) {
	command, err := alertmanagerCommand(ctx, out)
	if err != nil {
		return nil, err
	}
	file := filepath.Join(dir, "alertmanager.yaml")
	if err := os.WriteFile(file, configuration, 0o600); err != nil {
		return nil, err
	}
	command = append(command, "--config.file="+file, "--storage.path="+dir, "--web.listen-address="+address, "--cluster.listen-address=")
	return process.Start(ctx, process.Spec{Name: "alertmanager", Path: command[0], Args: command[1:], LogDir: dir})
}

func alertmanagerCommand(ctx context.Context, out io.Writer) ([]string, error) {
	installed, err := exec.LookPath("alertmanager")
	if err == nil {
		return []string{installed}, nil
	}
	target, err := unpack(ctx, out, "prometheus-alertmanager")
	if err != nil {
		return nil, fmt.Errorf("%w (on other systems, add alertmanager to PATH)", err)
	}
	// Debian's build reads its templates from /usr/share, so it gets a mount namespace that has them there.
	const script = `mount --bind "$0/usr/share" /usr/share && exec "$0/usr/bin/prometheus-alertmanager" "$@"`
	return []string{"unshare", "--mount", "sh", "-c", script, target}, nil
}
