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

// Package plugintest runs commands of the kubectl plugin against fake API servers.
package plugintest

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/onsi/gomega"
	"github.com/spf13/cobra"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// Plugin builds the root command for each execution.
type Plugin func() *cobra.Command

// Nowhere is the address of a server that refuses every connection.
const Nowhere = "http://127.0.0.1:1"

// LogIn points the plugin's kubeconfig at a server, as its management cluster.
func LogIn(t *testing.T, server string) {
	t.Helper()
	t.Setenv("KUBECONFIG", WriteFile(t, kubeconfigFor(server)))
}

func kubeconfigFor(server string) string {
	return fmt.Sprintf(`{clusters: [{name: a, cluster: {server: %q}}], contexts: [{name: a, context: {cluster: a, namespace: default}}], current-context: a}`, server)
}

// AddKubeconfigEntry adds a cluster with the address of the management cluster to the kubeconfig of [LogIn].
func AddKubeconfigEntry(t *testing.T, name string) {
	t.Helper()
	g := gomega.NewWithT(t)
	kubeconfig, err := clientcmd.LoadFromFile(os.Getenv("KUBECONFIG"))
	g.Expect(err).NotTo(gomega.HaveOccurred())
	kubeconfig.Clusters[name] = &api.Cluster{Server: kubeconfig.Clusters["a"].Server}
	g.Expect(clientcmd.WriteToFile(*kubeconfig, os.Getenv("KUBECONFIG"))).To(gomega.Succeed())
}

// WithInput returns a Plugin that reads from in. The commands treat any input other than a file as a terminal.
func (p Plugin) WithInput(in io.Reader) Plugin {
	return func() *cobra.Command {
		cmd := p()
		cmd.SetIn(in)
		return cmd
	}
}

// ExecuteOffline runs a command as a user whose cluster is down.
func (p Plugin) ExecuteOffline(t *testing.T, args ...string) (string, error) {
	t.Helper()
	LogIn(t, Nowhere)
	return p.Execute(t, args...)
}

// Execute runs a command with the current kubeconfig, which [LogIn] sets.
func (p Plugin) Execute(t *testing.T, args ...string) (string, error) {
	t.Helper()
	cmd := p()
	var out bytes.Buffer
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	cmd.SetArgs(args)
	err := cmd.ExecuteContext(t.Context())
	return out.String(), err
}

// ExecuteLine runs a command line, and returns its standard output and its standard error.
func (p Plugin) ExecuteLine(t *testing.T, line string) (stdout, stderr string, err error) {
	var out, messages strings.Builder
	cmd := p()
	cmd.SetOut(&out)
	cmd.SetErr(&messages)
	cmd.SetArgs(Arguments(line))
	err = cmd.ExecuteContext(t.Context())
	return out.String(), messages.String(), err
}
