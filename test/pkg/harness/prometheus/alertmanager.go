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

	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
)

// StartAlertmanager starts a single Alertmanager that listens on address and keeps its files in dir. It does not wait
// until the server is ready.
func StartAlertmanager(ctx context.Context, out io.Writer, dir, address string, configuration []byte) (*process.Process, error) {
	command, err := alertmanagerCommand(ctx, out, "alertmanager", "prometheus-alertmanager")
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

// Amtool returns a command that runs amtool.
func Amtool(ctx context.Context, out io.Writer, args ...string) (*exec.Cmd, error) {
	command, err := alertmanagerCommand(ctx, out, "amtool", "amtool")
	if err != nil {
		return nil, err
	}
	return exec.CommandContext(ctx, command[0], append(command[1:], args...)...), nil
}

// DocumentedRouting returns Alertmanager's configuration from the Helm values to which docs/monitoring.md links.
func DocumentedRouting() ([]byte, error) {
	root, err := binaries.Repository()
	if err != nil {
		return nil, err
	}
	file, err := os.ReadFile(filepath.Join(root, "templates", "metrics", "alertmanager-values.yaml"))
	if err != nil {
		return nil, err
	}
	var values struct {
		Alertmanager struct{ Config map[string]any }
	}
	if err := yaml.Unmarshal(file, &values); err != nil {
		return nil, err
	}
	return yaml.Marshal(values.Alertmanager.Config)
}

// alertmanagerCommand returns the command line that runs one of Alertmanager's programs. It looks for name on the PATH.
// Otherwise it unpacks the Debian package, in which the program is called debianName.
func alertmanagerCommand(ctx context.Context, out io.Writer, name, debianName string) ([]string, error) {
	installed, err := exec.LookPath(name)
	if err == nil {
		return []string{installed}, nil
	}
	target, err := unpack(ctx, out, "prometheus-alertmanager")
	if err != nil {
		return nil, fmt.Errorf("%w (on other systems, add %s to PATH)", err, name)
	}
	// Debian's build reads its templates from /usr/share, so it gets a mount namespace that has them there.
	script := `mount --bind "$0/usr/share" /usr/share && exec "$0/usr/bin/` + debianName + `" "$@"`
	return []string{"unshare", "--mount", "sh", "-c", script, target}, nil
}
