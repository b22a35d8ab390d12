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

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"al.essio.dev/pkg/shellescape"
)

func (s *scenario) status(ctx context.Context) string {
	out, err := s.runKubectl(ctx, s.management, "describe", "scheduledmachines,scheduledpools,machines,nodegates,aetherinstallations")
	return fmt.Sprint(string(out), errText(err))
}

// runKubectl runs kubectl with a temporary cache directory, so that it writes nothing to the user's home.
func (s *scenario) runKubectl(ctx context.Context, kubeconfig string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, s.kubectl, args...)
	cmd.Env = append(os.Environ(), "PATH="+s.path, "KUBECONFIG="+kubeconfig, "KUBECACHEDIR="+filepath.Join(filepath.Dir(kubeconfig), "cache"))
	return cmd.CombinedOutput()
}

func errText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// showKubectl runs kubectl and prints the command and its output. The command is shown as the user would type
// it after running the export line of printNextSteps.
func (s *scenario) showKubectl(ctx context.Context, kubeconfig string, args ...string) error {
	command := "kubectl " + strings.Join(args, " ")
	if kubeconfig == s.cluster {
		command = `kubectl --kubeconfig "$WORKLOAD" ` + strings.Join(args, " ")
	}
	s.printf("$ %s", command)
	out, err := s.runKubectl(ctx, kubeconfig, args...)
	for line := range strings.Lines(string(out)) {
		fmt.Fprintf(s.out, "            %s", line)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("running %s: %w", command, err), ctx.Err())
	}
	return nil
}

// checkKubectl runs kubectl against the management cluster and prints nothing. If kubectl fails, the error includes its
// output.
func (s *scenario) checkKubectl(ctx context.Context, args ...string) error {
	out, err := s.runKubectl(ctx, s.management, args...)
	if err != nil {
		return errors.Join(fmt.Errorf("running kubectl %s: %w: %s", strings.Join(args, " "), err, out), ctx.Err())
	}
	return nil
}

func (s *scenario) printNextSteps() {
	fmt.Fprintf(s.out, `
          Next steps
          ──────────
          The clusters are still running. To explore them, run in another terminal:

export KUBECONFIG=%[1]s WORKLOAD=%[2]s METRICS=%[4]s LOG=%[5]s PATH=%[3]s:"$PATH"

          kubectl 5spot status
          kubectl get clusters,machinedeployments,machines
          kubectl 5spot explain cluster/workload-1
          grep ' cause=' "$LOG"    # why the manager scaled each pool

          Continue with docs/quick-start.md to schedule a tainted Machine and a pool,
          with docs/night-host.md to reboot a tainted host with Aether,
          with docs/how-to/clusterclasses.md to taint the pools of a ClusterClass,
          with docs/how-to/sleep.md to put a pool of a chart to sleep,
          or with docs/how-to/lend-hosts.md to lend hosts from a spreadsheet.
          Press Ctrl-C to stop the demo.
`, shellescape.Quote(s.management), shellescape.Quote(s.cluster), shellescape.Quote(s.path), s.metricsURL, shellescape.Quote(s.log.file.Name()))
}
