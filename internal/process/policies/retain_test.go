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

package policies

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus/testutil"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestRetainerReportsOnlyALastingFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // Sleep advances a fake clock.
		g, events := NewWithT(t), record.NewFakeRecorder(100)
		var installed atomic.Bool
		c := interceptor.NewClient(nil, interceptor.Funcs{
			Get: func(_ context.Context, _ client.WithWatch, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
				if installed.Load() || !strings.HasSuffix(key.Name, "nodegate-authorization") {
					return nil
				}
				return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
			},
			Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
				return nil
			},
		})
		go func() { g.Expect(Retainer{Reader: c, Writer: c, Recorder: events}.Start(t.Context())).To(Succeed()) }()

		time.Sleep(warnAfter - time.Second)
		g.Expect(events.Events).To(BeEmpty())
		time.Sleep(warnAfter)
		g.Expect(events.Events).To(Receive(MatchRegexp("^Warning PolicyNotRetained .*nodegate-authorization")))
		g.Expect(testutil.ToFloat64(unretained)).To(Equal(1.0))

		installed.Store(true)
		time.Sleep(resyncInterval)
		g.Expect(events.Events).To(BeEmpty())
		g.Expect(testutil.ToFloat64(unretained)).To(BeZero())
	})
}

func TestCopiesIncludeTheOrphaningPolicy(t *testing.T) {
	var copies []client.Object
	for _, p := range Authorization() {
		copies = append(copies, p.Copies()...)
	}
	NewWithT(t).Expect(copies).To(ContainElement(HaveField("Name", HaveSuffix("-orphaning-retained"))))
}
