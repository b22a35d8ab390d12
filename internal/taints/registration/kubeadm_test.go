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

package registration

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

func TestAddToKubeadmKeepsTheUsersTaints(t *testing.T) {
	const pending, own = `{key: PENDING, effect: NoSchedule}`, `{key: a, value: b, effect: NoExecute}`
	v1beta1 := func(value string) string { return `kubeletExtraArgs: {v: "2", register-with-taints: "` + value + `"}` }
	v1beta2 := func(value string) string {
		return `kubeletExtraArgs: [{name: v, value: "2"}, {name: register-with-taints, value: "` + value + `"}]`
	}
	for name, row := range map[string]struct{ registration, want string }{
		"no taints":                            {``, `taints: [` + pending + `]`},
		"null taints":                          {`taints: null`, `taints: [` + pending + `]`},
		"the user's taints":                    {`taints: [` + own + `]`, `taints: [` + own + `, ` + pending + `]`},
		"already in the list":                  {`taints: [` + pending + `]`, `taints: [` + pending + `]`},
		"same key, other effect":               {`taints: [{key: PENDING, effect: PreferNoSchedule}]`, `taints: [{key: PENDING, effect: PreferNoSchedule}, ` + pending + `]`},
		"unrelated argument":                   {`kubeletExtraArgs: {v: "2"}`, `kubeletExtraArgs: {v: "2"}, taints: [` + pending + `]`},
		"v1beta1 argument":                     {v1beta1("a=b:NoExecute"), v1beta1("a=b:NoExecute,PENDING:NoSchedule")},
		"v1beta2 argument":                     {v1beta2("a=b:NoExecute"), v1beta2("a=b:NoExecute,PENDING:NoSchedule")},
		"already in the argument":              {v1beta2("PENDING=x:NoSchedule,a:NoExecute"), v1beta2("PENDING=x:NoSchedule,a:NoExecute")},
		"an empty argument overrides the list": {v1beta2("") + `, taints: [` + own + `]`, v1beta2("PENDING:NoSchedule") + `, taints: [` + own + `]`},
	} {
		t.Run(name, func(t *testing.T) {
			manifest := func(registration string) string {
				return `spec: {joinConfiguration: {nodeRegistration: {` + strings.ReplaceAll(registration, "PENDING", v1alpha1.PendingTaint) + `}}}`
			}
			g, config := NewWithT(t), &unstructured.Unstructured{}
			g.Expect(yaml.Unmarshal([]byte(manifest(row.registration)), &config.Object)).To(Succeed())
			g.Expect(addToKubeadm(config.Object, holdOnRequest)).To(BeTrue())
			g.Expect(yaml.Marshal(config.Object)).To(MatchYAML(manifest(row.want)))
		})
	}
}
