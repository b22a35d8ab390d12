//go:build periodic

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

// Package browser_test opens the output of `kubectl 5spot preview` and `status` in a browser and tests its rendering,
// screen reader support and keyboard navigation.
package browser_test

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"io"
	"math"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/forecast"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/chromium"
)

// shown returns a preview that uses every feature of the page. It has a DST change on its fourth day, and a taint that
// conflicts with one on the Node.
func shown(t *testing.T) *forecast.Preview {
	sm := environment.ScheduledMachine("my-cluster", "batch-worker", environment.Taints("workload=batch:NoSchedule", "dedicated=ml:NoExecute"),
		func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = v1alpha1.Schedule{Timezone: "Europe/Berlin", Windows: []v1alpha1.Window{
				{Days: []string{"mon-fri"}, Start: "09:00", End: "17:30"}, {Days: []string{"sat"}, Start: "22:00", End: "06:00"},
			}}
		})
	p, err := forecast.New(inputs.Objects{ScheduledMachine: sm}, nil, time.Now(), "2026-10-22T10:00", 2)
	if err != nil {
		t.Fatal(err)
	}
	p.See(situation.Situation{Node: &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: "batch-worker"},
		Spec:       corev1.NodeSpec{Taints: []corev1.Taint{environment.ParseTaint("workload=web:NoSchedule")}},
	}}, nil)
	return p
}

// open opens the page in a new browser.
func open(t *testing.T, p interface{ HTML(io.Writer) error }) context.Context {
	t.Helper()
	file := filepath.Join(t.TempDir(), "calendar.html")
	var page bytes.Buffer
	if err := p.HTML(&page); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, page.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	tab, stop, err := chromium.Start(t.Context(), t.Output())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	if err := chromedp.Do(tab, chromedp.EmulateViewport(1000, 900), chromedp.Navigate("file://"+file)); err != nil {
		t.Fatal(err)
	}
	return tab
}

// ask evaluates a JavaScript expression in the page.
func ask[T any](t *testing.T, tab context.Context, expression string) T {
	t.Helper()
	answer, err := chromedp.Run(tab, chromedp.Evaluate[T](expression))
	if err != nil {
		t.Fatalf("%s: %v", expression, err)
	}
	return answer
}

func TestPreviewPageInBrowser(t *testing.T) {
	p := shown(t)
	tab := open(t, p)

	for _, scheme := range []string{"light", "dark"} {
		t.Run("draws the scheduled hours, "+scheme, func(t *testing.T) {
			g := NewWithT(t)
			drawn := screenshot(t, tab, scheme, "")
			legend := map[forecast.Hour]color.Color{}
			for _, hour := range []forecast.Hour{forecast.On, forecast.Off} {
				legend[hour] = at(drawn, ask[[][]float64](t, tab, centres("document.querySelectorAll('.key."+string(hour)+"')"))[0])
			}
			g.Expect(contrast(legend[forecast.On], legend[forecast.Off])).To(BeNumerically(">=", 3), "active and inactive hours need enough contrast")
			for i, day := range p.Days {
				cells := ask[[][]float64](t, tab, centres(fmt.Sprintf("document.querySelectorAll('.day')[%d].querySelectorAll('.bar span')", i)))
				g.Expect(cells).To(HaveLen(24))
				for hour, is := range day.Hours {
					if expected, plain := legend[is]; plain {
						g.Expect(at(drawn, cells[hour])).To(Equal(expected), "%s, %d o'clock", day.Name(), hour)
					}
				}
			}
		})
	}

	t.Run("describes the same hours to a screen reader", func(t *testing.T) {
		g := NewWithT(t)
		tree, err := chromedp.Call(tab, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
		g.Expect(err).NotTo(HaveOccurred())
		var announced []string
		for _, node := range tree.Nodes {
			if !node.Ignored && node.Role != nil && node.Name != nil {
				announced = append(announced, fmt.Sprintf("%s %s", node.Role.Value, node.Name.Value))
			}
		}
		g.Expect(announced).To(ContainElements(
			`"heading" "batch-worker"`,
			`"navigation" "On this page"`,
			`"region" "Active hours"`, `"table" "Active hours"`, `"columnheader" "Europe/Berlin"`, `"columnheader" "Hours of the day"`,
			`"rowheader" "Sun 2026-10-25"`, `"image" "On for 7 h"`,
			`"StaticText" "clock change (DST): 03:00 CEST becomes 02:00 CET"`,
			`"StaticText" "09:00-17:30"`, `"StaticText" "07:00-15:30"`, `"StaticText" "08:00-16:30"`,
		))
	})

	t.Run("can be used with the keyboard alone", func(t *testing.T) {
		g := NewWithT(t)
		var stops []string
		for range 5 {
			g.Expect(chromedp.Do(tab, chromedp.KeyEvent(kb.Tab))).To(Succeed())
			stops = append(stops, ask[string](t, tab, `document.activeElement.getAttribute('aria-labelledby') || document.activeElement.textContent`))
			g.Expect(ask[string](t, tab, `getComputedStyle(document.activeElement).outline`)).To(ContainSubstring("solid 3px"), "the focus must be visible")
		}
		g.Expect(stops).To(Equal([]string{"Week of Thu 2026-10-22", "Week of Thu 2026-10-29", "Created objects", "Taints", "calendar"}))
	})

	t.Run("fits a phone screen, and loads no external resources", func(t *testing.T) {
		g := NewWithT(t)
		g.Expect(chromedp.Do(tab, chromedp.EmulateViewport(360, 740))).To(Succeed())
		ask[string](t, tab, `document.querySelector('.warn').textContent = 'VirtualMachineTemplate.infrastructure.cluster.example.com'`) // A word wider than the screen.
		g.Expect(ask[int](t, tab, `document.documentElement.scrollWidth`)).To(BeNumerically("<=", 360))
		g.Expect(ask[int](t, tab, `performance.getEntriesByType('resource').length`)).To(BeZero())
	})
}

// fromPage decodes a manifest of a documentation page.
func fromPage[T any](t *testing.T, path, name string) *T {
	t.Helper()
	page, err := doctest.Read(path)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	o := new(T)
	NewWithT(t).Expect(yaml.UnmarshalStrict([]byte(page.Manifests[name]), o)).To(Succeed())
	return o
}

func batchWorker(t *testing.T) *v1alpha1.ScheduledMachine {
	t.Helper()
	return fromPage[v1alpha1.ScheduledMachine](t, "docs/kind.md", "batch-worker.yaml")
}

func TestPreviewPageShowsTheDocumentedScheduledMachine(t *testing.T) {
	g := NewWithT(t)
	sm := batchWorker(t)
	sm.Spec.HoldUntilTainted = true
	p, err := forecast.New(inputs.Objects{ScheduledMachine: sm}, nil, time.Now(), "2026-10-22T10:00", 1)
	g.Expect(err).NotTo(HaveOccurred())
	tab := open(t, p)
	g.Expect(ask[string](t, tab, "document.body.innerText")).To(MatchRegexp(`(?s)09:00-18:00.*DevMachine.*5m after.*workload=batch.*holdUntilTainted`))
	g.Expect(ask[int](t, tab, "document.querySelectorAll('.warn').length")).To(BeZero())
	for _, scheme := range []string{"light", "dark"} {
		screenshot(t, tab, scheme, "")
	}
}

// screenshot draws the page in a color scheme, and checks the contrast of its text. If name and the environment
// variable ARTIFACTS are both set, it saves the picture in that directory.
func screenshot(t *testing.T, tab context.Context, scheme, name string) image.Image {
	t.Helper()
	g := NewWithT(t)
	_, err := chromedp.Call(tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}},
	})
	g.Expect(err).NotTo(HaveOccurred())
	data, err := chromedp.Run(tab, chromedp.FullScreenshot(100))
	if err != nil {
		t.Fatal(err)
	}
	if folder := os.Getenv("ARTIFACTS"); folder != "" && name != "" {
		if err := os.WriteFile(filepath.Join(folder, name+"-"+scheme+".png"), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	drawn, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	page := drawn.At(2, 2)
	g.Expect(luminance(page) > 0.5).To(Equal(scheme == "light"))
	for _, text := range ask[[][]float64](t, tab, `[...new Set([...document.querySelectorAll('body, h1, p, a, th, td, li, caption')]
				.map(e => getComputedStyle(e).color))].map(c => c.match(/[0-9]+/g).map(Number))`) {
		ink := color.RGBA{R: uint8(text[0]), G: uint8(text[1]), B: uint8(text[2]), A: 255}
		g.Expect(contrast(ink, page)).To(BeNumerically(">=", 4.5), "text in %v needs more contrast", ink)
	}
	return drawn
}

func centres(elements string) string {
	return fmt.Sprintf(`[...%s].map(e => e.getBoundingClientRect()).map(b => [b.x + b.width / 2, b.y + b.height / 2])`, elements)
}

func at(drawn image.Image, point []float64) color.Color {
	return drawn.At(int(point[0]), int(point[1]))
}

// contrast returns the contrast ratio of WCAG 2.2: https://www.w3.org/TR/WCAG22/#dfn-contrast-ratio
func contrast(a, b color.Color) float64 {
	one, other := luminance(a), luminance(b)
	return (max(one, other) + 0.05) / (min(one, other) + 0.05)
}

func luminance(c color.Color) float64 {
	linear := func(channel uint32) float64 {
		s := float64(channel) / 0xffff
		if s <= 0.04045 {
			return s / 12.92
		}
		return math.Pow((s+0.055)/1.055, 2.4)
	}
	r, g, b, _ := c.RGBA()
	return 0.2126*linear(r) + 0.7152*linear(g) + 0.0722*linear(b)
}
