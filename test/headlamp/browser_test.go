//go:build headlamp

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

package headlamp_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/chromium"
)

var tab context.Context

// element is an XPath expression.
type element string

const (
	body   element = "//body"
	dialog element = "(//*[@role='dialog'])[last()]"
)

func row(cluster string) element { return element(fmt.Sprintf("//tr[.//button[.=%q]]", cluster)) }

func field(label string) element { return element(fmt.Sprintf("//*[@id=//label[.=%q]/@for]", label)) }

func (e element) button(label string) element {
	return element(fmt.Sprintf("%s//button[.=%q]", e, label))
}

// script returns a JavaScript expression for the element.
func (e element) script() string {
	return fmt.Sprintf("document.evaluate(%q, document, null, XPathResult.FIRST_ORDERED_NODE_TYPE).singleNodeValue", e)
}

func evaluate[T any](expression string) (T, error) {
	return chromedp.Run(tab, chromedp.Evaluate[T](expression))
}

// text returns the visible text, with single spaces.
func (e element) text() (string, error) {
	return evaluate[string](e.script() + `.innerText.replace(/\s+/g, ' ')`)
}

// denial returns the tooltip of a disabled button.
func (e element) denial() (string, error) {
	return evaluate[string]((e + "[@disabled]/..").script() + ".ariaLabel")
}

// click waits until the element is enabled, and clicks it.
func (e element) click() {
	GinkgoHelper()
	Eventually(evaluate[bool]).WithArguments((e + "[not(@disabled)]").script() + ".click(), true").Should(BeTrue())
}

// isInReach reports whether a user can touch the element without scrolling sideways.
func (e element) isInReach() (bool, error) {
	const script = `(e => {
		const across = e.getBoundingClientRect();
		e.scrollIntoView({block: 'center'});
		const box = e.getBoundingClientRect();
		const isUncovered = e.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
		return across.left >= 0 && across.right <= innerWidth && isUncovered;
	})(%s)`
	return evaluate[bool](fmt.Sprintf(script, e.script()))
}

// choose selects an option of the field with the given label.
func choose(label, value string) {
	GinkgoHelper()
	const script = `%s.value = %q, %[1]s.dispatchEvent(new Event('change', {bubbles: true}))`
	Eventually(evaluate[bool]).WithArguments(fmt.Sprintf(script, field(label).script(), value)).Should(BeTrue())
}

// fill sets the value of an input. It bypasses React's own setter, which would hide the change from React.
func (e element) fill(value string) {
	GinkgoHelper()
	const script = `Reflect.set(HTMLInputElement.prototype, 'value', %q, %s), %[2]s.dispatchEvent(new Event('input', {bubbles: true}))`
	Eventually(evaluate[bool]).WithArguments(fmt.Sprintf(script, value, e.script())).Should(BeTrue())
}

func startBrowser() {
	var stop func()
	var err error
	tab, stop, err = chromium.Start(ctx, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(stop)
	_, err = chromedp.Call(tab, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: "Europe/Berlin"})
	Expect(err).NotTo(HaveOccurred())
}

// The widths of a window, in pixels.
const (
	phone   = 390
	tablet  = 1024
	desktop = 1440
)

func resize(width int64) {
	GinkgoHelper()
	Expect(chromedp.Do(tab, chromedp.EmulateViewport(width, 800))).To(Succeed())
}

// open loads the page for the user's namespace, in the light or dark theme.
func open(scheme string) {
	GinkgoHelper()
	_, err := chromedp.Call(tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}},
	})
	Expect(err).NotTo(HaveOccurred())
	Expect(chromedp.Do(tab, chromedp.Navigate(pageURL+"?namespace="+environment.Namespace))).To(Succeed())
}

func screenshot(name string) {
	GinkgoHelper()
	Eventually(evaluate[bool]).WithArguments("document.getAnimations().some(a => a instanceof CSSTransition)").Should(BeFalse())
	data, err := chromedp.Run(tab, chromedp.CaptureScreenshot())
	Expect(err).NotTo(HaveOccurred())
	Expect(os.WriteFile(filepath.Join(artifacts, name+".png"), data, 0o600)).To(Succeed())
}
