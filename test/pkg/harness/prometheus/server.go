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
	"errors"
	"fmt"
	"io"
	"os/exec"
	"time"

	"github.com/prometheus/client_golang/api"
	promv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/process"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// Server is a running Prometheus server.
type Server struct {
	promv1.API
	// URL is the server's base URL.
	URL   string
	stops stops.Stack
}

// Start starts Prometheus with the configuration and waits until it serves queries. It runs until Stop is called or ctx
// is done. history lists OpenMetrics files whose samples are imported before the start.
func Start(ctx context.Context, out io.Writer, configuration []byte, history ...string) (_ *Server, err error) {
	s := &Server{}
	defer func() {
		if err != nil {
			err = fmt.Errorf("starting Prometheus: %w", errors.Join(err, s.Stop()))
		}
	}()
	programs, err := Ensure(ctx, out)
	if err != nil {
		return nil, err
	}
	work, err := workdir.New("prometheus")
	if err != nil {
		return nil, err
	}
	s.stops.Push(work.Close)
	port, err := ports.Reserve()
	if err != nil {
		return nil, err
	}
	s.stops.Push(func() error { return ports.Release(port) })
	file, err := work.WriteFile("prometheus.yaml", configuration)
	if err != nil {
		return nil, err
	}
	for _, path := range history {
		backfill := exec.CommandContext(ctx, programs.Promtool, "tsdb", "create-blocks-from", "--max-block-duration=200h", "openmetrics", path, work.Path("data"))
		if output, err := backfill.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("importing %s: %w: %s", path, err, output)
		}
	}
	server, err := process.Start(ctx, process.Spec{
		Name: "prometheus", Path: programs.Prometheus, LogDir: work.Path(),
		Args: []string{"--config.file=" + file, "--storage.tsdb.path=" + work.Path("data"), "--web.listen-address=" + port.Address()},
	})
	if err != nil {
		return nil, err
	}
	s.stops.Push(server.Stop)
	s.URL = "http://" + port.Address()
	client, err := api.NewClient(api.Config{Address: s.URL})
	if err != nil {
		return nil, err
	}
	s.API = promv1.NewAPI(client)
	const interval, timeout = 50 * time.Millisecond, 2 * time.Minute
	err = wait.PollUntilContextTimeout(ctx, interval, timeout, true, func(ctx context.Context) (bool, error) {
		_, _, err := s.Query(ctx, "1", time.Now())
		return err == nil, server.Err()
	})
	if err != nil {
		return nil, fmt.Errorf("the server did not become ready: %w; end of its log:\n%s", err, server.LogTail())
	}
	return s, nil
}

// Stop stops the server and deletes its data.
func (s *Server) Stop() error { return s.stops.Stop() }
