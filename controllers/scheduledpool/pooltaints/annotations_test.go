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

package pooltaints

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestDesiredAnnotations(t *testing.T) {
	type values = map[string]string
	owned := func(value string) values { return values{taintsAnnotation: value, ownershipAnnotation: value} }
	byUser := func(value string) values { return values{taintsAnnotation: value} }
	two := []v1alpha1.NodeTaint{{Key: "gpu", Value: "yes", Effect: "NoExecute"}, {Key: "example.com/spot", Effect: "NoSchedule"}}
	const formatted = "gpu=yes:NoExecute,example.com/spot:NoSchedule"
	for name, row := range map[string]struct {
		current  values
		declared []v1alpha1.NodeTaint
		want     values
	}{
		"keeps unrelated annotations":           {values{"a": "b"}, nil, values{"a": "b"}},
		"adds the taints":                       {nil, two, owned(formatted)},
		"follows an edit":                       {owned("a:NoSchedule"), two, owned(formatted)},
		"follows a removal":                     {owned(formatted), nil, values{}},
		"restores a deleted annotation":         {values{ownershipAnnotation: formatted}, two, owned(formatted)},
		"keeps the user's value":                {byUser("a:NoSchedule"), two, byUser("a:NoSchedule")},
		"keeps the user's value without taints": {byUser("a:NoSchedule"), nil, byUser("a:NoSchedule")},
		"keeps the user's empty value":          {byUser(""), two, byUser("")},
		"does not adopt an equal value":         {byUser(formatted), two, byUser(formatted)},
		"releases an overwritten value":         {values{taintsAnnotation: "a:NoSchedule", ownershipAnnotation: formatted}, two, byUser("a:NoSchedule")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(desiredAnnotations(row.current, row.declared)).To(Equal(row.want))
			g.Expect(desiredAnnotations(row.want, row.declared)).To(Equal(row.want), "a second pass changes nothing")
		})
	}
}
