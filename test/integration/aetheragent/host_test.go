//go:build integration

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

package aetheragent_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/cmd/aether-agent/app"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

const (
	// conflist is the CNI configuration of a host.
	conflist  = "10-base.conflist"
	chained   = `{"cniVersion":"1.0.0","name":"base","plugins":[{"type":"bridge"},{"type":"aether-cni"}]}`
	unchained = `{"cniVersion":"1.0.0","name":"base","plugins":[{"type":"bridge"}]}`
)

// host has the directories of a node, and an agent that has not started yet.
type host struct {
	app.Agent
	pod *corev1.Pod
	// lines receives the agent's log lines.
	lines chan string
}

// newHost prepares an agent on a Node. It creates a Ready Pod, its token, and a CNI configuration with the plugin.
func newHost(ctx context.Context, node *corev1.Node) *host {
	GinkgoHelper()
	dir := workdir.ForSockets(GinkgoT())
	port, err := ports.Reserve()
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() error { return ports.Release(port) })
	h := &host{pod: expectations.AgentPod(ctx, admin, node.Name), lines: make(chan string, 10000)}
	expectations.ReportReady(ctx, admin, h.pod, corev1.ConditionTrue, time.Now())
	h.Agent = app.Agent{
		Config: expectations.Credentials(ctx, cluster, h.pod),
		Node:   node.Name, Pod: h.pod.Name,
		Socket: filepath.Join(dir, "run", "cni.sock"), Record: filepath.Join(dir, "run", "attachments"), Conflists: filepath.Join(dir, "net.d"),
		Reassert:      true,
		HealthAddress: port.Address(), MetricsAddress: "0",
		Log: h.log(),
	}
	Expect(os.Mkdir(h.Conflists, 0o755)).To(Succeed())
	h.configure(chained)
	return h
}

func (h *host) log() logr.Logger {
	return funcr.New(func(_, args string) {
		GinkgoWriter.Println(args)
		h.lines <- args
	}, funcr.Options{})
}

func (h *host) configure(text string) {
	GinkgoHelper()
	Expect(os.WriteFile(filepath.Join(h.Conflists, conflist), []byte(text), 0o600)).To(Succeed())
}

// start runs the agent until the spec ends or stop is called. The spec fails if the agent exits earlier.
func (h *host) start() (stop func()) {
	GinkgoHelper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer GinkgoRecover()
		defer close(ended)
		Expect(h.Run(ctx)).To(Succeed())
		Expect(ctx.Err()).To(HaveOccurred(), "the agent exited unexpectedly")
	}()
	stop = func() {
		cancel()
		<-ended
	}
	DeferCleanup(stop)
	return stop
}

// lockSocketDir locks the socket's directory as a hung agent would, so that this agent cannot serve until unlock is called.
func (h *host) lockSocketDir() (unlock func()) {
	GinkgoHelper()
	folder := filepath.Dir(h.Socket)
	Expect(os.MkdirAll(folder, 0o700)).To(Succeed())
	dir, err := os.Open(folder)
	Expect(err).NotTo(HaveOccurred())
	Expect(syscall.Flock(int(dir.Fd()), syscall.LOCK_EX)).To(Succeed())
	return func() { _ = dir.Close() }
}

// answers sends the agent a STATUS request, as the plugin does.
func (h *host) answers(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	return socket.Call(ctx, h.Socket, socket.Request{Command: socket.Status})
}

// ready calls the readiness probe. An error contains the response.
func (h *host) ready() error { return h.probe("/readyz") }

func (h *host) probe(path string) error {
	response, err := http.Get("http://" + h.HealthAddress + path)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = errors.New(string(answer))
	}
	return err
}

// logged returns the new log lines that contain text.
func (h *host) logged(text string) []string {
	var lines []string
	for {
		select {
		case line := <-h.lines:
			if strings.Contains(line, text) {
				lines = append(lines, line)
			}
		default:
			return lines
		}
	}
}
