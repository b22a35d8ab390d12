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

package server

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/socket"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// inRole returns the environment that makes the test binary run as a helper process.
func inRole(role, socket string) []string {
	return []string{"AETHER_TEST_ROLE=" + role, "AETHER_TEST_SOCKET=" + socket}
}

func TestMain(m *testing.M) {
	path := os.Getenv("AETHER_TEST_SOCKET")
	switch os.Getenv("AETHER_TEST_ROLE") {
	case "agent that hangs in each ADD":
		s := &Server{Socket: path, Dir: filepath.Join(filepath.Dir(path), "attachments"), Network: hanging{}}
		fmt.Println(s.Run(context.Background()))
	case "caller":
		becomeUser(os.Getenv("AETHER_TEST_USER"))
		fmt.Println(socket.Call(context.Background(), path, socket.Request{Command: socket.Status}))
	default:
		os.Exit(m.Run())
	}
}

// cannotChangeUser is the exit code of a helper process that lacks the right to change its user.
const cannotChangeUser = 77

func becomeUser(id string) {
	uid, err := strconv.Atoi(id)
	if err != nil {
		panic(err)
	}

	if err := syscall.Setuid(uid); err != nil {
		fmt.Print(err)
		os.Exit(cannotChangeUser)
	}
}

// hanging prints a line when Attach is called, and never returns.
type hanging struct{ Verify }

func (hanging) Attach(context.Context, socket.Attachment) error {
	fmt.Println("attaching")
	select {}
}

// agent is a Server that runs in this process.
type agent struct {
	*Server
	t    *testing.T
	stop func() error
	log  *lines
}

type lines struct {
	sync.Mutex
	text strings.Builder
}

func (l *lines) String() string {
	l.Lock()
	defer l.Unlock()
	return l.text.String()
}

func newAgent(t *testing.T, dir string, change ...func(*Server)) *agent {
	a := &agent{t: t, log: &lines{}}
	a.Server = &Server{Socket: filepath.Join(dir, "cni.sock"), Dir: filepath.Join(dir, "attachments"), Log: a.logger()}
	for _, c := range change {
		c(a.Server)
	}
	return a
}

func (a *agent) logger() logr.Logger {
	return funcr.New(func(_, args string) {
		a.log.Lock()
		defer a.log.Unlock()
		a.log.text.WriteString(args + "\n")
	}, funcr.Options{})
}

// run starts the Server. stop may be called more than once.
func (a *agent) run() *agent {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- a.Run(ctx) }()
	a.stop = sync.OnceValue(func() error {
		cancel()
		return <-ended
	})
	a.t.Cleanup(func() {
		if err := a.stop(); err != nil {
			a.t.Error(err)
		}
	})
	return a
}

// startServer starts a Server in dir and waits until it responds.
func startServer(t *testing.T, dir string, change ...func(*Server)) *agent {
	t.Helper()
	a := newAgent(t, dir, change...).run()
	NewWithT(t).Eventually(a.log.String, timeouts.Unit, "5ms").Should(ContainSubstring("Serving CNI requests"))
	return a
}

func (a *agent) call(command string, about socket.Attachment) error {
	return socket.Call(a.t.Context(), a.Socket, socket.Request{Command: command, Attachment: about})
}

// attachment returns the attachment of a Pod whose sandbox exists until the test removes it.
func attachment(t *testing.T, id string) socket.Attachment {
	t.Helper()
	netns := filepath.Join(t.TempDir(), id)
	if err := os.WriteFile(netns, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	return socket.Attachment{
		ContainerID: id, IfName: "eth0", Netns: netns, Network: "pods",
		Pod: socket.Pod{Namespace: "default", Name: id},
		Config: json.RawMessage(fmt.Sprintf(`{"cniVersion":"1.1.0","name":"pods","type":"aether-cni","prevResult":{"cniVersion":"1.1.0",
			"interfaces":[{"name":"veth0"},{"name":"eth0","sandbox":%q}],"ips":[{"address":"10.0.0.2/24","interface":1}]}}`, netns)),
	}
}

// observed records the calls of Observe.
type observed struct {
	sync.Mutex
	calls []string
}

func (o *observed) observe(command string, took time.Duration, cause string) {
	o.Lock()
	defer o.Unlock()
	if took <= 0 {
		command += " in no time"
	}
	o.calls = append(o.calls, strings.TrimSpace(command+" "+cause))
}

func (o *observed) all() []string {
	o.Lock()
	defer o.Unlock()
	return append([]string(nil), o.calls...)
}
