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

// Command workload is the HTTP server that test Pods run. It logs SIGTERM, can delay its shutdown, and exits on
// request.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"
)

func main() {
	listen := flag.String("listen", ":8080", "address to serve HTTP on")
	runTime := flag.Duration("for", 0, "exit successfully after this duration; 0 means never")
	shutdownDelay := flag.Duration("linger", 0, "delay between SIGTERM and exit")
	farewell := flag.String("farewell", "", "file to create at SIGTERM")
	flag.Parse()
	if err := run(*listen, *runTime, *shutdownDelay, *farewell); err != nil {
		fmt.Fprintln(os.Stderr, "workload:", err)
		os.Exit(1)
	}
}

func run(listen string, runTime, shutdownDelay time.Duration, farewell string) error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	defer stop()
	server := &http.Server{Addr: listen, Handler: handler(os.Exit), ReadHeaderTimeout: 5 * time.Second}
	failed := make(chan error, 1)
	go func() { failed <- server.ListenAndServe() }()
	logLine("serving", "address", listen)

	var ended <-chan time.Time
	if runTime > 0 {
		ended = time.After(runTime)
	}
	select {
	case err := <-failed:
		return err
	case <-ended:
		logLine("run time elapsed")
	case <-ctx.Done():
		logLine("received SIGTERM", "linger", shutdownDelay.String())
		if farewell != "" {
			if err := os.WriteFile(farewell, nil, 0o600); err != nil {
				return err
			}
		}
		time.Sleep(shutdownDelay)
		logLine("exiting")
	}
	if err := server.Close(); err != nil && !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// handler serves three paths: / returns the Pod's name, /connect?to=HOST:PORT tests a TCP connection, and
// /exit?code=N exits immediately.
func handler(exit func(int)) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
		host, _ := os.Hostname()
		_, _ = fmt.Fprintln(w, host)
	})
	mux.HandleFunc("GET /connect", func(w http.ResponseWriter, r *http.Request) {
		dialer := net.Dialer{Timeout: 5 * time.Second}
		connection, err := dialer.DialContext(r.Context(), "tcp", r.URL.Query().Get("to"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		_, _ = fmt.Fprintln(w, "connected to", connection.RemoteAddr())
		_ = connection.Close()
	})
	mux.HandleFunc("POST /exit", func(w http.ResponseWriter, r *http.Request) {
		code, err := strconv.ParseUint(r.URL.Query().Get("code"), 10, 8)
		if err != nil {
			http.Error(w, "code must be from 0 to 255", http.StatusBadRequest)
			return
		}
		logLine("exiting on request", "code", strconv.FormatUint(code, 10))
		exit(int(code))
	})
	return mux
}

// logLine writes a line that a test can look for in the container's log.
func logLine(what string, keysAndValues ...string) {
	line := time.Now().UTC().Format(time.RFC3339Nano) + " " + what
	for i := 0; i+1 < len(keysAndValues); i += 2 {
		line += " " + keysAndValues[i] + "=" + keysAndValues[i+1]
	}
	fmt.Println(line)
}
