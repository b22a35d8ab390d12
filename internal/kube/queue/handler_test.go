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

package queue

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
)

func TestEnqueueAfterMapsTheOldObjectOnlyIfItsSpecOrLabelsChanged(t *testing.T) {
	for name, row := range map[string]struct {
		before metav1.ObjectMeta
		want   []string
	}{
		"the status changed":       {metav1.ObjectMeta{}, []string{"new"}},
		"the spec changed":         {metav1.ObjectMeta{Generation: 1}, []string{"old", "new"}},
		"a label changed":          {metav1.ObjectMeta{Labels: map[string]string{"tier": "dev"}}, []string{"old", "new"}},
		"the object was recreated": {metav1.ObjectMeta{UID: "earlier"}, []string{"old", "new"}},
	} {
		var mapped []string
		handler := EnqueueAfter(time.Second, func(_ context.Context, o client.Object) []request {
			mapped = append(mapped, o.GetResourceVersion())
			return nil
		})
		before := &metav1.PartialObjectMetadata{ObjectMeta: row.before}
		before.ResourceVersion = "old"
		after := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{ResourceVersion: "new"}}
		handler.Update(t.Context(), event.UpdateEvent{ObjectOld: before, ObjectNew: after}, nil)
		NewWithT(t).Expect(mapped).To(Equal(row.want), name)
	}
}
