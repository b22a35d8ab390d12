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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// KeptAnnotation holds a [Kept] as JSON. It ends with its Machine, and a user may remove it.
const KeptAnnotation = v1alpha1.ShutdownSinceAnnotation + ".kept"

// maxKeptReportBytes leaves room in a verdict for the rest of the warning.
const maxKeptReportBytes = 600

// Kept records that a window has cancelled an overdue drain, so that the host has not stopped.
type Kept struct {
	DrainStart time.Time `json:"drainStart"`
	// Report is the last report of that drain, which names its Pods.
	Report string `json:"report,omitempty"`
}

// MarkKept records the drain that is stored on a Machine as cancelled.
func MarkKept(desired *metav1.ObjectMeta, stored *clusterv1.Machine, report string) {
	kept := Kept{DrainStart: DrainOf(stored).Started.UTC().Truncate(time.Second), Report: status.Shorten(report, maxKeptReportBytes)}
	metav1.SetMetaDataAnnotation(desired, KeptAnnotation, codec.Encode(kept))
}

// DescribeKept returns the warning about a running Machine that has missed its last closing, or "".
func DescribeKept(m *clusterv1.Machine, isOutdated bool) string {
	text, isKept := m.Annotations[KeptAnnotation]
	if !isKept || !m.DeletionTimestamp.IsZero() {
		return ""
	}

	kept := codec.DecodeOrZero[Kept](text)
	parts := []string{fmt.Sprintf("Machine %s did not stop, because its drain from %s was still blocked when the next window opened", m.Name, kept.DrainStart.Format(time.RFC3339))}
	if isOutdated {
		parts = append(parts, "It is outdated, and stays so until it stops")
	}
	if !DrainOf(m).Started.Truncate(time.Second).After(kept.DrainStart) { // A later drain has a newer report.
		remedy := fmt.Sprintf("To end this warning before the next closing, run `kubectl annotate machine/%s -n %s %s-`", m.Name, m.Namespace, KeptAnnotation)
		parts = append(parts, remedy, "Last report: "+kept.Report)
	}
	return sentences.Join(parts...)
}
