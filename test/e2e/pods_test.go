//go:build e2e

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

package e2e_test

import (
	"bufio"
	"fmt"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

type podChange = func(*corev1.PodSpec)

// tolerates adds a toleration for a key=value:Effect taint, optionally with tolerationSeconds.
func tolerates(text string, seconds ...int64) podChange {
	return func(spec *corev1.PodSpec) {
		taint := environment.ParseTaint(text)
		t := corev1.Toleration{Key: taint.Key, Operator: corev1.TolerationOpEqual, Value: taint.Value, Effect: taint.Effect}
		if len(seconds) > 0 {
			t.TolerationSeconds = ptr.To(seconds[0])
		}
		spec.Tolerations = append(spec.Tolerations, t)
	}
}

// onNode restricts a Pod to one Node.
func onNode(name string) podChange {
	return func(spec *corev1.PodSpec) { spec.NodeSelector = map[string]string{corev1.LabelHostname: name} }
}

// args sets the arguments of the workload container.
func args(args ...string) podChange {
	return func(spec *corev1.PodSpec) { spec.Containers[0].Args = args }
}

func podSpec(changes ...podChange) corev1.PodSpec {
	spec := corev1.PodSpec{Containers: []corev1.Container{{Name: "workload", Image: images.Workload}}}
	for _, change := range changes {
		change(&spec)
	}
	return spec
}

// createPod creates a Pod without waiting for it, and deletes it after the test.
func createPod(name string, changes ...podChange) *corev1.Pod {
	GinkgoHelper()
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name, Labels: map[string]string{"app": name}},
		Spec:       podSpec(changes...),
	}
	createIn(pod)
	return pod
}

// createIn creates an object in the workload cluster, and deletes it after the test.
func createIn(o client.Object) {
	GinkgoHelper()
	Expect(workload.Client.Create(ctx, o)).To(Succeed())
	DeferCleanup(func() {
		Expect(client.IgnoreNotFound(workload.Client.Delete(ctx, o, client.GracePeriodSeconds(0), client.PropagationPolicy(metav1.DeletePropagationBackground)))).To(Succeed())
	})
}

// state summarizes a Pod's Node and status.
func state(pod *corev1.Pod) func() string {
	return func() string {
		err := workload.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod)
		switch {
		case apierrors.IsNotFound(err):
			return "gone"
		case err != nil:
			return err.Error()
		case !pod.DeletionTimestamp.IsZero():
			return "terminating"
		case pod.Spec.NodeName == "":
			return "unscheduled"
		case isReady(pod):
			return "ready on " + pod.Spec.NodeName
		}
		return fmt.Sprintf("%s on %s", strings.ToLower(string(pod.Status.Phase)), pod.Spec.NodeName)
	}
}

func isReady(pod *corev1.Pod) bool {
	return gate.Readiness(pod).Status == corev1.ConditionTrue
}

// output collects the log of a container until it exits.
type output struct {
	mu    sync.Mutex
	lines []string
	done  chan struct{}
}

// follow reads the log of a Pod until the Pod exits.
func follow(pod *corev1.Pod) *output {
	GinkgoHelper()
	c, err := kubernetes.NewForConfig(workload.Config())
	Expect(err).NotTo(HaveOccurred())
	stream, err := c.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, &corev1.PodLogOptions{Follow: true}).Stream(ctx)
	Expect(err).NotTo(HaveOccurred())
	o := &output{done: make(chan struct{})}
	go func() {
		defer close(o.done)
		defer func() { _ = stream.Close() }()
		for scanner := bufio.NewScanner(stream); scanner.Scan(); {
			o.mu.Lock()
			o.lines = append(o.lines, scanner.Text())
			o.mu.Unlock()
		}
	}()
	return o
}

func (o *output) text() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return strings.Join(o.lines, "\n")
}

// between returns the time between the first log lines that contain each text.
func (o *output) between(first, second string) time.Duration {
	GinkgoHelper()
	at := func(text string) time.Time {
		GinkgoHelper()
		for line := range strings.Lines(o.text()) {
			if stamp, rest, found := strings.Cut(line, " "); found && strings.Contains(rest, text) {
				t, err := time.Parse(time.RFC3339Nano, stamp)
				Expect(err).NotTo(HaveOccurred())
				return t
			}
		}
		Fail(fmt.Sprintf("the container never said %q, but\n%s", text, o.text()))
		return time.Time{}
	}
	return at(second).Sub(at(first))
}
