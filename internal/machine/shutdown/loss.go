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

package shutdown

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/record"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// A drain that has timed out is no loss yet, because its Pods can still finish. A Pod is lost when the manager gives it up,
// or when its host is deleted.

// Remains describes what the timeouts of a shutdown have left on a host.
type Remains struct {
	// Pods is true if the drain has timed out, and no later check has found that its Pods have stopped.
	Pods bool
	// Volumes is true if the wait for volumes has timed out.
	Volumes bool
	// Report is the last message of the drain or of the wait, which names the Pods or the volumes. It may be empty.
	Report string
	// WaitsEndedAt is the time at which the waits for the host ended, or zero while one continues.
	WaitsEndedAt time.Time
	// DeletionFailure explains why the manager could not delete a Pod that it has given up. It is usually empty.
	DeletionFailure string

	arePodsGivenUp bool
}

func (r Remains) describeLostPods(m *clusterv1.Machine) string {
	timedOut := "The drain of Machine " + m.Name + " timed out, so "
	switch {
	case r.DeletionFailure != "":
		return timedOut + "its host is deleted with the remaining Pods. Some got no signal, because the manager could not delete them: " + r.DeletionFailure + "."
	case r.arePodsGivenUp:
		return timedOut + "the remaining Pods are deleted before their host."
	default:
		return timedOut + "its host is deleted with the remaining Pods."
	}
}

// Loss is the result of a shutdown. It is zero if nothing was lost.
type Loss struct {
	// Failure has the most serious reason, and a message about everything that was lost.
	Failure *v1alpha1.FailedWindow
	// Reasons has the reason of Failure and all others. Each gets a Warning Event.
	Reasons []string

	// EventMessage is for the Events and the log, which have more room than the status.
	EventMessage string
}

// NewLoss returns a loss with at least one reason. The most serious reason comes first.
func NewLoss(at time.Time, message string, reasons ...string) Loss {
	return Loss{Failure: status.NewFailedWindow(at, reasons[0], message), Reasons: reasons, EventMessage: status.Message(message)}
}

// Emit emits the Events of the loss.
func (l Loss) Emit(recorder record.EventRecorder, o runtime.Object) {
	for _, reason := range l.Reasons {
		recorder.Event(o, corev1.EventTypeWarning, reason, l.EventMessage)
	}
}

// LossOf returns the loss of a shutdown. It is zero if the host still waits, or if nothing remains on it. running names
// the lost Pods, if they are known. The report cannot replace them: it names only a few Pods for each
// cause, and some of those may have left since.
func LossOf(t Timeouts, m *clusterv1.Machine, r Remains, running []string) Loss {
	if r.WaitsEndedAt.IsZero() {
		return Loss{}
	}

	var reasons, sentences []string
	if r.Volumes && !SkipsWait(t.Volumes) {
		reasons = append(reasons, v1alpha1.VolumeDetachTimedOutReason)
		sentences = append(sentences, fmt.Sprintf("The volumes of Machine %s did not detach within %s, so its host is deleted while they are attached. "+
			"Check that they still exist, and find out why they did not detach.", m.Name, t.Volumes))
	}
	losesPods := r.Pods && !SkipsWait(t.Pods)
	if losesPods {
		reasons = append(reasons, v1alpha1.DrainTimedOutReason)
		sentences = append(sentences, r.describeLostPods(m), "The remedy depends on why they stayed or returned (see docs/troubleshooting.md#a-drain-timed-out).")
	}
	if len(reasons) == 0 {
		return Loss{}
	}

	describe := func(limit int) string {
		message := strings.Join(sentences, " ")
		if losesPods && len(running) > 0 {
			message += fmt.Sprintf(" Still running (%d): ", len(running))
			message += status.JoinWithin(running, limit-len(message)) + "."
		}
		if r.Report != "" {
			message += " Last report: " + status.Message(r.Report)
		}
		return message
	}

	loss := NewLoss(r.WaitsEndedAt, describe(listEndInStatus), reasons...)
	loss.EventMessage = describe(listEndInEvent)
	return loss
}

// The list of Pods ends within this many bytes of a message.
const (
	// listEndInStatus keeps the list whole in a verdict, which has 1,000 bytes and starts with the time of the failure.
	listEndInStatus = 900
	// listEndInEvent is enough for the usual maximum of 110 Pods, with names of 100 bytes. The API server limits only
	// the message of an Event that has an eventTime, which the manager does not set.
	listEndInEvent = 12000
)

// SkipsWait reports whether a user has chosen not to wait. One second is the shortest timeout that Cluster API accepts.
func SkipsWait(timeout time.Duration) bool { return timeout > 0 && timeout <= time.Second }
