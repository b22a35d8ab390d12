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
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/property"
)

var (
	holdOnRequest = corev1.Taint{Key: v1alpha1.PendingTaint, Effect: corev1.TaintEffectNoSchedule}
	pendingTaint  = holdOnRequest.ToString()
)

// row holds a spec and the expected spec in YAML, without the outer braces. OURS stands for the pending taint.
type row struct{ spec, want string }

// With these results, the object must stay unchanged.
const alreadyHeld, notHeld = "already held", "not held"

func newConfig(g Gomega, kind, spec string) *unstructured.Unstructured {
	spec = strings.NewReplacer("OURS", pendingTaint, "KEY", v1alpha1.PendingTaint).Replace(spec)
	config := &unstructured.Unstructured{}
	g.Expect(yaml.Unmarshal([]byte("{apiVersion: "+group+"/v1beta2, kind: "+kind+", spec: {"+spec+"}}"), &config.Object)).To(Succeed())
	return config
}

func checkRows(t *testing.T, kind string, rows map[string]row) {
	for name, row := range rows {
		t.Run(kind+"/"+name, func(t *testing.T) {
			g := NewWithT(t)
			config := newConfig(g, kind, row.spec)
			want := config.DeepCopy()
			if row.want != alreadyHeld && row.want != notHeld {
				want = newConfig(g, kind, row.want)
			}

			g.Expect(AddPendingTaint(config)).To(Equal(row.want != notHeld))
			g.Expect(config).To(Equal(want))
		})
	}
}

func TestAddPendingTaintKeepsTheTaintsOfK0s(t *testing.T) {
	added := func(args string) row { return row{`args: [` + args + `]`, `args: ["--taints=OURS", ` + args + `]`} }
	checkRows(t, "K0sWorkerConfig", map[string]row{
		"no taints":                        {``, `args: ["--taints=OURS"]`},
		"null arguments":                   {`args: null`, `args: ["--taints=OURS"]`},
		"the user's taints":                added(`"--taints=a=b:NoExecute"`),
		"other kubelet arguments":          added(`"--kubelet-extra-args=--node-ip=$(hostname -i)"`),
		"already present":                  {`args: ["--taints=OURS"]`, alreadyHeld},
		"already present with a value":     {`args: [--taints, "'a:NoExecute,KEY=true:NoSchedule'"]`, alreadyHeld},
		"already present, empty value":     {`args: ["--taints=KEY=:NoSchedule"]`, alreadyHeld},
		"already present with a profile":   {`args: ["--profile=gpu --taints OURS"]`, alreadyHeld},
		"the same key with another effect": added(`"--taints=KEY:PreferNoSchedule"`),
		"a profile":                        {`args: [--profile=gpu]`, notHeld},
		"a profile in two items":           {`args: [--profile, gpu]`, notHeld},
		"a profile and empty taints":       {`args: ['--taints=""', --profile gpu]`, notHeld},
		"a profile and taints":             added(`--profile=gpu, --taints, "a:NoSchedule"`),
		"a line break ends the command":    added(`"--labels=a=b\n"`),
		"a kubelet drop-in":                {`files: [{path: /a.conf, content: "registerWithTaints: [{key: a}]"}]`, notHeld},
		"taints from the host":             {`args: ["--taints=$(cat /etc/taints)"]`, notHeld},
		"the kubelet's argument": {
			`args: [--profile=gpu, '--kubelet-extra-args="--register-with-taints=a=b:NoExecute --v=2"']`,
			`args: [--profile=gpu, '--kubelet-extra-args="--register-with-taints=a=b:NoExecute,OURS --v=2"']`,
		},
		"the kubelet's argument overrides the pending taint": {
			`args: ["--taints=OURS", "--kubelet-extra-args '--register-with-taints=a:NoExecute'"]`,
			`args: ["--taints=OURS", "--kubelet-extra-args '--register-with-taints=a:NoExecute,OURS'"]`,
		},
		"the kubelet's argument twice": {
			`args: ["--kubelet-extra-args=--register-with-taints=OURS --register-with-taints=a:NoExecute"]`,
			`args: ["--kubelet-extra-args=--register-with-taints=OURS --register-with-taints=a:NoExecute,OURS"]`,
		},
		"already in the kubelet's argument": {`args: ["--kubelet-extra-args=--register-with-taints=OURS"]`, alreadyHeld},
		"an empty kubelet argument":         {`args: ['--kubelet-extra-args="--register-with-taints="']`, notHeld},
		"a computed kubelet argument":       {`args: ["--kubelet-extra-args=--register-with-taints=a:NoExecute,$MORE"]`, notHeld},
	})
}

func TestAddPendingTaintKeepsTheTaintsOfK3sAndRKE2(t *testing.T) {
	for kind, argsField := range map[string]string{"KThreesConfig": `kubeletArgs: [ARGS]`, "RKE2Config": `kubelet: {extraArgs: [ARGS]}`} {
		agent := func(taints, args string) string {
			return `agentConfig: {nodeTaints: [` + taints + `], ` + strings.Replace(argsField, "ARGS", args, 1) + `}`
		}
		dropIn := func(fields string) string {
			return `files: [{path: /etc/rancher/k3s/config.yaml.d/a.yaml, ` + fields + `}]`
		}
		const onlyOurs = `agentConfig: {nodeTaints: ["OURS"]}`
		added := func(spec string) row { return row{spec, spec + ", " + onlyOurs} }

		checkRows(t, kind, map[string]row{
			"no taints":                    {``, onlyOurs},
			"null fields":                  {`agentConfig: null`, onlyOurs},
			"the user's taints":            {agent(`"a=b:NoExecute"`, `v=2`), agent(`"a=b:NoExecute", "OURS"`, `v=2`)},
			"already present":              {onlyOurs, alreadyHeld},
			"already present with a value": {agent(`"KEY=true:NoSchedule"`, ``), alreadyHeld},
			"the kubelet's argument":       {agent(`"OURS"`, `"register-with-taints=a:NoExecute"`), agent(`"OURS"`, `"register-with-taints=a:NoExecute,OURS"`)},
			"the kubelet's argument twice": {
				agent(``, `"register-with-taints=a:NoExecute", "--register-with-taints+=b:NoExecute", config=/a`),
				agent(``, `"register-with-taints=a:NoExecute", "--register-with-taints+=b:NoExecute,OURS", config=/a`),
			},
			"already in the kubelet's argument":    {agent(``, `"register-with-taints=OURS"`), alreadyHeld},
			"a kubelet file":                       {agent(``, `config=/etc/kubelet.yaml`), notHeld},
			"a kubelet directory":                  {agent(``, `--config-dir=/etc/kubelet.d`), notHeld},
			"a similar argument":                   {agent(``, `cloud-config=/a`), agent(`"OURS"`, `cloud-config=/a`)},
			"a kubelet drop-in":                    {`files: [{path: /a.conf, content: "registerWithTaints: [{key: a}]"}]`, notHeld},
			"a drop-in replaces the taints":        {dropIn(`content: "node-taint: [a:NoExecute]"`), notHeld},
			"a drop-in has the kubelet's argument": {dropIn(`content: "kubelet-arg+: [register-with-taints=a:NoExecute]"`), notHeld},
			"a drop-in appends a taint":            added(dropIn(`content: "node-taint+: [a:NoExecute]"`)),
			"a drop-in appends the pending taint":  {dropIn(`content: "node-taint+: [OURS]"`), alreadyHeld},
			"a drop-in from a Secret":              {dropIn(`contentFrom: {secret: {name: a, key: b}}`), notHeld},
			"an encoded drop-in":                   {dropIn(`encoding: base64, content: e30K`), notHeld},
			"another file from a Secret":           added(`files: [{path: /etc/a, contentFrom: {secret: {name: a, key: b}}}]`),
		})
	}
}

func TestAddAutomaticHoldOnlyIfItReplacesNoTaintOfTheUser(t *testing.T) {
	const hold = "KEY=automatic:NoSchedule"
	kubeadm := func(registration string) string {
		return `joinConfiguration: {nodeRegistration: {` + registration + `}}`
	}
	for name, row := range map[string]struct{ kind, spec, want string }{
		"kubeadm": {"KubeadmConfig", ``, kubeadm(`taints: [{key: KEY, value: automatic, effect: NoSchedule}]`)},
		"the kubelet's argument": {"KubeadmConfig",
			kubeadm(`kubeletExtraArgs: {register-with-taints: "a:NoExecute"}`), kubeadm(`kubeletExtraArgs: {register-with-taints: "a:NoExecute,` + hold + `"}`)},
		"the user's own hold":          {"KubeadmConfig", kubeadm(`taints: [{key: KEY, effect: NoSchedule}]`), alreadyHeld},
		"k0s with taints":              {"K0sWorkerConfig", `args: ["--taints=a:NoExecute"]`, `args: ["--taints=` + hold + `", "--taints=a:NoExecute"]`},
		"k0s with its default profile": {"K0sWorkerConfig", `args: ["--labels=a=b"]`, notHeld},
		"RKE2":                         {"RKE2Config", ``, `agentConfig: {nodeTaints: ["` + hold + `"]}`},
		"k3s with a kubelet file":      {"KThreesConfig", `agentConfig: {kubeletArgs: [config=/a]}`, notHeld},
		"an unknown kind":              {"TalosConfig", ``, notHeld},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			config := newConfig(g, row.kind, row.spec)
			want := config.DeepCopy()
			if row.want != alreadyHeld && row.want != notHeld {
				want = newConfig(g, row.kind, row.want)
			}

			g.Expect(AddAutomaticHold(config)).To(Succeed())
			g.Expect(config).To(Equal(want))
		})
	}
}

func TestAddPendingTaintLeavesOtherKindsUnchanged(t *testing.T) {
	checkRows(t, "TalosConfig", map[string]row{"no taints": {``, notHeld}})

	g := NewWithT(t)
	config := newConfig(g, "RKE2Config", ``)
	config.SetAPIVersion("example.com/v1")
	g.Expect(AddPendingTaint(config)).To(BeFalse())
}

func TestAddPendingTaintNamesAMalformedFieldWithoutItsValue(t *testing.T) {
	g := NewWithT(t)
	_, err := AddPendingTaint(newConfig(g, "K0sWorkerConfig", `args: --token=secret`))
	g.Expect(err).To(MatchError("spec.args must be a list of strings"))
}

// checkOnlyInserts checks that the arguments of k0s gain nothing but one pending taint, even after a second call.
func checkOnlyInserts(g Gomega, arg string) {
	config := object{"spec": map[string]any{"args": []any{arg}}}
	for range 2 {
		g.Expect(addToK0s(config, holdOnRequest)).Error().NotTo(HaveOccurred())
	}
	args, err := config.list("spec", "args")
	g.Expect(err).NotTo(HaveOccurred())

	allowed := []string{arg, "--taints=" + pendingTaint + " " + arg}
	for i := range len(arg) + 1 {
		allowed = append(allowed, arg[:i]+","+pendingTaint+arg[i:])
	}
	g.Expect(strings.Join(args, " ")).To(BeElementOf(allowed))
}

func TestAddToK0sOnlyInsertsThePendingTaint(t *testing.T) {
	parts := rapid.SampledFrom([]string{"--taints=", "--profile=", "--register-with-taints=", "a=b:NoExecute", pendingTaint, ",", " ", "\n", `"`, "$"})
	property.Check(t, func(t *rapid.T) {
		checkOnlyInserts(NewWithT(t), strings.Join(rapid.SliceOf(parts).Draw(t, "parts"), ""))
	})
}

func FuzzAddToK0sOnlyInsertsThePendingTaint(f *testing.F) {
	f.Add(`--kubelet-extra-args="--register-with-taints=a=b:NoExecute --v=2"`)
	f.Fuzz(func(t *testing.T, arg string) { checkOnlyInserts(NewWithT(t), arg) })
}
