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

// Package expectations is the vocabulary of the suites on real API servers: how one begins,
// makes, edits and deletes objects, and asks what has become of them.
//
// What may take a moment comes as a function for Eventually, which asks again until it holds:
//
//	sm := expectations.Create(ctx, env.Client, environment.ScheduledMachine("one", "a"))
//	Eventually(expectations.Condition(ctx, env.Client, sm, v1alpha1.ReadyCondition)).Should(Equal("True/Ready"))
package expectations

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/environment"
)

// Thorough marks what `make test` leaves to `make test-all`: it takes long, and something
// quicker shows nearly the same.
var Thorough = Label("thorough")

// specs is the variable with which make chooses specs by their labels, as -ginkgo.label-filter
// does, which tests without ginkgo refuse. Without it all run.
const specs = "SPECS"

// Run runs the specs of a package. What failed is told once more at the end, with the command
// that runs it alone.
func Run(t *testing.T, name string) {
	RegisterFailHandler(Fail)
	// Without this an Eventually that has a context waits for ever.
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(time.Minute)
	// To ask five times as often makes no wait much shorter, and a suite up to a tenth dearer in processor time.
	SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	SetDefaultConsistentlyDuration(time.Second)
	SetDefaultConsistentlyPollingInterval(20 * time.Millisecond)
	ctrl.SetLogger(GinkgoLogr)
	klog.SetLogger(GinkgoLogr)

	suite, reporter := GinkgoConfiguration()
	reporter.NoColor = true // go test keeps what is printed, and nobody reads it in a terminal alone.
	if suite.LabelFilter == "" && len(suite.FocusStrings) == 0 {
		suite.LabelFilter = os.Getenv(specs)
	}
	var coreSaid func() string
	BeforeEach(func() { coreSaid = environment.HearCore() })
	AfterEach(func() {
		if !CurrentSpecReport().Failed() {
			return
		}
		if said := coreSaid(); said != "" {
			GinkgoWriter.Printf("Cluster API said meanwhile:\n%s", said)
		}
	})
	var failed []string
	ReportAfterSuite("tells what failed", func(report Report) {
		for _, spec := range report.SpecReports {
			if spec.Failed() {
				failed = append(failed, retell(report.SuitePath, spec))
			}
		}
	})
	RunSpecs(t, name, suite, reporter)
	if len(failed) > 0 {
		t.Log("\n" + strings.Join(failed, "\n"))
	}
}

// retell says what was expected and what was there, and how to see it again.
func retell(folder string, spec SpecReport) string {
	text := fmt.Sprintf("%s\n%s\n%s\n", spec.FullText(), spec.FailureMessage(), spec.FailureLocation())
	command := "go test ./" + folder[strings.LastIndex(folder, "/test/")+1:]
	if spec.LeafNodeText != "" {
		command += fmt.Sprintf(" -ginkgo.focus='%s'", strings.ReplaceAll(regexp.QuoteMeta(spec.LeafNodeText), "'", "."))
	}
	return text + "Alone: " + command
}

// Lasting returns a context for what outlives the node that starts it, such as BeforeSuite. Until
// begun is called it ends with a Ctrl-C: ginkgo waits then for a function that takes a context, and
// that one tidies up.
func Lasting(node SpecContext) (ctx context.Context, begun func() bool) {
	ctx, cancel := context.WithCancel(context.Background())
	DeferCleanup(cancel)
	return ctx, context.AfterFunc(node, cancel)
}

// Start brings up a fleet that lives as long as the suite, or the spec, that it is started in,
// and a context that does.
func Start(options environment.Options) (context.Context, *environment.Environment) {
	GinkgoHelper()
	// Not the context of the node, which ends with it.
	ctx, cancel := context.WithCancel(context.Background())
	DeferCleanup(cancel)
	options.Out, options.CoreLean = GinkgoWriter, true
	env, err := environment.Start(ctx, options)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(env.Stop()).To(Succeed()) })
	return ctx, env
}

// StartManager runs this provider's manager until the suite, or the spec, that it is started in
// has ended, or until it is stopped.
func StartManager(env *environment.Environment, options environment.ManagerOptions) (stop func() error) {
	GinkgoHelper()
	stop, err := env.StartManager(options)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { Expect(stop()).To(Succeed()) })
	return stop
}
