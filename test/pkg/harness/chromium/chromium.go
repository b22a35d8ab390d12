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

// Package chromium runs a headless browser for tests. If none is installed, it unpacks Debian's package and any
// missing libraries into bin/chromium/, without installing them.
package chromium

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/chromedp/chromedp"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/apt"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
)

// headless is the smallest of Debian's packages with a browser.
const headless = "chromium-headless-shell"

// attempts is the maximum number of tries to start the browser. On a busy host, Chromium exits without a message
// about once in several hundred starts.
const attempts = 3

// Start runs a browser until stop is called, and returns the context for chromedp actions. It prints a message to
// out if it has to download the browser.
func Start(ctx context.Context, out io.Writer) (tab context.Context, stop func(), err error) {
	options, err := ensure(ctx, out)
	if err != nil {
		return nil, nil, err
	}
	options = append(chromedp.DefaultExecAllocatorOptions[:], options...)
	// Chromium's sandbox does not work as root. The tests only open pages that they generate or serve.
	options = append(options, chromedp.NoSandbox, chromedp.DisableGPU)
	// No page may depend on the internet.
	options = append(options, chromedp.Flag("no-proxy-server", true), chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
	for attempt := 1; ; attempt++ {
		browser, stopBrowser := chromedp.NewExecAllocator(ctx, options...)
		tab, closeTab := chromedp.NewContext(browser)
		stop := func() { closeTab(); stopBrowser() }
		if err = chromedp.Do(tab); err == nil {
			return tab, stop, nil
		}
		stop()
		if attempt == attempts || ctx.Err() != nil {
			return nil, nil, err
		}
		fmt.Fprintf(out, "starting the browser again: %v\n", err)
	}
}

// ensure returns the options to run an installed browser. If there is none, it unpacks Debian's package.
func ensure(ctx context.Context, out io.Writer) ([]chromedp.ExecAllocatorOption, error) {
	for _, name := range []string{headless, "chromium", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			return []chromedp.ExecAllocatorOption{chromedp.ExecPath(path)}, nil
		}
	}
	root, err := binaries.Repository()
	if err != nil {
		return nil, err
	}
	target := filepath.Join(root, "bin", "chromium")
	if _, err := os.Stat(target); errors.Is(err, fs.ErrNotExist) {
		fmt.Fprintf(out, "chromium was not found: unpacking the Debian package into %s without installing it\n", target)
		// apt-get needs no lock, because it only writes to the download directory.
		if err := apt.Unpack(ctx, target, "install", "--download-only", "--no-install-recommends", "--yes", "-o", "Debug::NoLocking=1", headless); err != nil {
			return nil, fmt.Errorf("downloading Debian package %s (on other systems, add chromium to PATH): %w", headless, err)
		}
	}
	var libraries []string
	for _, pattern := range []string{"*-linux-gnu*", "*-linux-gnu*/pulseaudio"} {
		found, err := filepath.Glob(filepath.Join(target, "usr", "lib", pattern))
		if err != nil {
			return nil, err
		}
		libraries = append(libraries, found...)
	}
	return []chromedp.ExecAllocatorOption{
		chromedp.ExecPath(filepath.Join(target, "usr", "lib", "chromium", headless)),
		chromedp.Env("LD_LIBRARY_PATH=" + strings.Join(libraries, ":")),
	}, nil
}
