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
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/google/pprof/profile"
)

// profileDir is set by --profiles. If it is empty, no profiles are taken.
var profileDir string

// startProfiles starts a CPU profile of the manager. save ends it, and writes it together with a heap and a goroutine
// profile, to files such as 100-night-cpu.pprof.
func startProfiles(ctx context.Context, address, name string) (save func() error) {
	if profileDir == "" {
		return func() error { return nil }
	}
	var ended atomic.Bool
	done := make(chan error, 1)
	prefix := filepath.Join(profileDir, name+"-")
	go func() {
		cpu, err := profileCPU(ctx, address, &ended)
		if err == nil {
			err = writeProfile(prefix+"cpu.pprof", cpu)
		}
		done <- err
	}()
	return func() error {
		ended.Store(true)
		errs := []error{<-done}
		for _, kind := range []string{"heap", "goroutine"} {
			p, err := fetchProfile(ctx, address, kind)
			if err == nil {
				err = writeProfile(prefix+kind+".pprof", p)
			}
			errs = append(errs, err)
		}
		return errors.Join(errs...)
	}
}

// profileCPU joins short profiles until ended is set, because the profiler must be given their length in advance.
func profileCPU(ctx context.Context, address string, ended *atomic.Bool) (*profile.Profile, error) {
	var parts []*profile.Profile
	err := until(ctx, 10*time.Millisecond, "the CPU profile is complete", func(ctx context.Context) (bool, error) {
		part, err := fetchProfile(ctx, address, "profile?seconds=10")
		if errors.Is(err, syscall.ECONNREFUSED) && !ended.Load() { // The manager is starting.
			return false, nil
		}
		parts = append(parts, part)
		return ended.Load(), err
	})
	if err != nil {
		return nil, err
	}
	return profile.Merge(parts)
}

func fetchProfile(ctx context.Context, address, path string) (*profile.Profile, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+"/debug/pprof/"+path, nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("GET %s: %s", request.URL, response.Status)
	}
	return profile.Parse(response.Body)
}

func writeProfile(path string, p *profile.Profile) error {
	var data bytes.Buffer
	if err := errors.Join(p.Write(&data), os.MkdirAll(filepath.Dir(path), 0o755)); err != nil {
		return err
	}
	return os.WriteFile(path, data.Bytes(), 0o644)
}
