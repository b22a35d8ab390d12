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

// Package expectations provides Ginkgo and Gomega helpers for the suites that use real API servers. They start a
// suite, and create, edit, delete and read objects.
//
// Helpers that read state return a function for Eventually to poll:
//
//	sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine("one", "a"))
//	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
package expectations

import (
	"context"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/rerun"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// MainPath labels the integration specs and suites that `make test` runs. `make test-extended` runs those that have
// neither this label nor [Periodic].
var MainPath = Label("main")

// OnlyMainPaths reports whether the running suite has the label filter of `make test`.
func OnlyMainPaths() bool { return GinkgoLabelFilter() == "main && !periodic" }

// Periodic labels specs that need not pass before a change is merged. `make test-periodic` runs them.
var Periodic = Label("periodic")

// labelFilterVariable is the environment variable in which make passes a label filter. It replaces -ginkgo.label-filter, which
// test binaries without Ginkgo reject. If it is unset, all specs run.
const labelFilterVariable = "SPECS"

// Run runs the specs of a package, and adds the given labels to each spec. At the end, it prints each failure with a
// command that reruns the spec.
func Run(t *testing.T, name string, labels ...Labels) {
	RegisterFailHandler(Fail)
	// Without this, an Eventually with a context never times out.
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(timeouts.Suite)
	// Polling five times as often barely shortens the waits, and costs up to 10% more CPU time.
	SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	SetDefaultConsistentlyDuration(time.Second)
	SetDefaultConsistentlyPollingInterval(20 * time.Millisecond)
	ctrl.SetLogger(GinkgoLogr)
	klog.SetLogger(GinkgoLogr)

	suite, reporter := GinkgoConfiguration()
	reporter.NoColor = true // go test captures the output, which is often read outside a terminal.
	if suite.LabelFilter == "" && len(suite.FocusStrings) == 0 {
		suite.LabelFilter = os.Getenv(labelFilterVariable)
	}
	if !slices.ContainsFunc(os.Args, func(arg string) bool { return strings.Contains(arg, "-ginkgo.seed") }) {
		suite.RandomSeed = 1 // By default, the time decides the order of the specs.
	}
	var readCoreLog func() string
	BeforeEach(func() { readCoreLog = environment.TailCoreLog() })
	AfterEach(func() {
		if !CurrentSpecReport().Failed() {
			return
		}
		if log := readCoreLog(); log != "" {
			GinkgoWriter.Printf("Cluster API's log during this spec:\n%s", log)
		}
	})
	var failed []string
	ReportAfterSuite("summarizes failures", func(report Report) {
		for _, spec := range report.SpecReports {
			if spec.Failed() {
				failed = append(failed, failureSummary(report, spec))
			}
		}
	})
	RunSpecs(t, name, suite, reporter, slices.Concat(labels...))
	if len(failed) > 0 {
		t.Log("\n" + strings.Join(failed, "\n"))
	}
}

// failureSummary returns a spec's failure message and location, and a command that reruns the spec.
func failureSummary(suite Report, spec SpecReport) string {
	dir := "./" + suite.SuitePath[strings.LastIndex(suite.SuitePath, "/test/")+1:]
	lines := []string{spec.FullText(), spec.FailureMessage(), spec.FailureLocation().String(), rerun.Spec(buildTags(), dir, suite.SuiteDescription, spec.FullText())}
	if spec.IsInOrderedContainer {
		lines = append(lines, "If the spec needs the earlier specs of its ordered container, run these too:",
			rerun.Container(buildTags(), dir, suite.SuiteDescription, spec.ContainerHierarchyTexts[0]))
	}
	return strings.Join(lines, "\n")
}

// buildTags returns the tags that this test binary was built with, separated by commas.
func buildTags() string {
	info, found := debug.ReadBuildInfo()
	if !found {
		return ""
	}
	for _, setting := range info.Settings {
		if setting.Key == "-tags" {
			return setting.Value
		}
	}
	return ""
}

// SuiteContext returns a context for servers that outlive the Ginkgo node that starts them, such as BeforeSuite. Until
// detach is called, interrupting the node cancels the context, so that startup can clean up after Ctrl-C.
func SuiteContext(node SpecContext) (ctx context.Context, detach func() bool) {
	ctx, cancel := context.WithCancel(context.Background())
	DeferCleanup(cancel)
	return ctx, context.AfterFunc(node, cancel)
}

// Start starts a test environment. The environment and the returned context last until the calling suite or spec
// ends.
func Start(options environment.Options) (context.Context, *environment.Environment) {
	GinkgoHelper()
	// Do not use the Ginkgo node's context, which is canceled when the node returns.
	ctx, cancel := context.WithCancel(context.Background())
	DeferCleanup(cancel)
	options.Out, options.CoreLean = GinkgoWriter, true
	env, err := environment.Start(ctx, options)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(env.Stop()).To(Succeed()) })
	return ctx, env
}

// StartManager runs this provider's manager until stop is called or the calling suite or spec ends.
func StartManager(env *environment.Environment, options environment.ManagerOptions) (stop func() error) {
	GinkgoHelper()
	stop, err := env.StartManager(options)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(stop()).To(Succeed()) })
	return stop
}
