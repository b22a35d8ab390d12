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

// Package dashboards prepares the shipped Grafana dashboards for tests, and draws them for the documentation.
package dashboards

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/chromium"
)

// Substitute replaces Grafana's variables with their defaults and a price of 0.10, for a time range of the given length.
func Substitute(text string, length time.Duration) string {
	seconds := strconv.Itoa(int(length.Seconds()))
	return strings.NewReplacer(
		"$cluster", ".*", "$namespace", ".*", "$workload", ".*", "$price", "0.10", "$__rate_interval", "5m", "$__range_s", seconds, "$__range", seconds+"s",
	).Replace(text)
}

// Picture describes a picture of a dashboard.
type Picture struct {
	// Name is the file name in templates/dashboards, without the extension.
	Name string
	// CropAt is the title of the first row to omit, or "".
	CropAt string
	// Prometheus is the URL of the server that has the data.
	Prometheus string
	From, To   time.Time
	Step       time.Duration
}

// Draw writes the picture to a directory, using the web page that `make pictures` builds. It fails if a panel has no
// data or hides some of its data.
func (p Picture) Draw(ctx context.Context, log io.Writer, dir string) error {
	root, err := binaries.Repository()
	if err != nil {
		return err
	}
	data, err := os.ReadFile(filepath.Join(root, "templates", "dashboards", p.Name+".json"))
	if err != nil {
		return err
	}
	page := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(root, "bin", "_pictures", "page"))))
	defer page.Close()
	tab, stop, err := chromium.Start(ctx, log)
	if err != nil {
		return err
	}
	defer stop()
	// The viewport starts tall, because tables are only painted inside it.
	if err := chromedp.Do(tab, chromedp.EmulateViewport(1200, 4000, chromedp.EmulateScale(1.5)), chromedp.Navigate(page.URL)); err != nil {
		return err
	}
	incomplete, err := chromedp.Run(tab, chromedp.Evaluate[[]string](fmt.Sprintf(
		"draw(crop(%s, %q), %q, {from: %d, to: %d, step: %g}, 'templates/dashboards/%s.json in a test, drawn with Grafana\u2019s components')",
		Substitute(string(data), p.To.Sub(p.From)), p.CropAt, p.Prometheus, p.From.Unix(), p.To.Unix(), p.Step.Seconds(), p.Name), chromedp.EvalAwaitPromise))
	if len(incomplete) > 0 {
		err = fmt.Errorf("these panels have no data or hide some of it: %q", incomplete)
	}
	return errors.Join(err, saveScreenshot(tab, filepath.Join(dir, "dashboard-"+p.Name+".png")))
}

func saveScreenshot(tab context.Context, path string) error {
	height, err := chromedp.Run(tab, chromedp.Evaluate[int64]("document.querySelector('main').offsetHeight"))
	if err != nil {
		return err
	}
	if err := chromedp.Do(tab, chromedp.EmulateViewport(1200, height, chromedp.EmulateScale(1.5))); err != nil {
		return err
	}
	picture, err := chromedp.Run(tab, chromedp.FullScreenshot(100))
	if err != nil {
		return err
	}
	return os.WriteFile(path, picture, 0o644)
}
