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

package nodegate

import (
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/record"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate/gatetest"
)

type channelSink struct {
	record.EventSink
	created chan string
}

func (s channelSink) Create(e *corev1.Event) (*corev1.Event, error) {
	s.created <- e.Message
	return e, nil
}

func TestRecorderStopsWhileIdleAndStartsAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		sink := channelSink{created: make(chan string)}
		r := &onDemandRecorder{lifetime: t.Context(), sink: sink}
		for _, message := range []string{"first", "second"} {
			r.Eventf(gatetest.NewNode(), corev1.EventTypeNormal, "Test", "%s", message)
			g.Expect(<-sink.created).To(Equal(message))
			<-time.After(recorderIdleTime)
			synctest.Wait()
			g.Expect(r.recorder).To(BeNil())
		}
	})
}
