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

package doctest_test

import (
	"encoding/binary"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

const lendHosts = "docs/how-to/lend-hosts.md"

// generateHosts runs the documented command with list as hosts.csv. It returns the name and address of each generated
// ScheduledMachine, and the command's output and error.
func generateHosts(t *testing.T, list string) (hosts []string, printed string, failure error) {
	t.Helper()
	g, dir := NewWithT(t), t.TempDir()
	page, err := doctest.Read(lendHosts)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(page.Save(dir)).To(Succeed())
	g.Expect(os.CopyFS(filepath.Join(dir, "examples"), os.DirFS("../../examples"))).To(Succeed())
	g.Expect(os.WriteFile(filepath.Join(dir, "hosts.csv"), []byte(list), 0o600)).To(Succeed())

	shell := exec.CommandContext(t.Context(), "sh", "-c", page.Commands[0].Line)
	shell.Dir = dir
	out, failure := shell.CombinedOutput()
	generated, err := os.ReadFile(filepath.Join(dir, "hosts.yaml"))
	g.Expect(err).NotTo(HaveOccurred())
	for _, manifest := range strings.Split(string(generated), "---\n")[1:] {
		var sm v1alpha1.ScheduledMachine
		g.Expect(yaml.UnmarshalStrict([]byte(manifest), &sm)).To(Succeed())
		var remote struct{ Address string }
		g.Expect(yaml.Unmarshal(sm.Spec.InfrastructureSpec.Spec.Raw, &remote)).To(Succeed())
		hosts = append(hosts, sm.Name+" "+remote.Address)
	}
	return hosts, string(out), failure
}

func inUTF16(text string) string {
	var encoded []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		encoded = binary.LittleEndian.AppendUint16(encoded, unit)
	}
	return string(encoded)
}

func TestLendingRecipeReadsListsAsPeopleSaveThem(t *testing.T) {
	for name, list := range map[string]string{
		"Notepad without a final newline": "pc-1 192.0.2.1\r\npc-2 192.0.2.2",
		"a byte order mark":               "\ufeffpc-1,192.0.2.1\r\npc-2,192.0.2.2\r\n",
		"semicolons and empty rows":       "pc-1;192.0.2.1;B\xfcro\r\n;;\r\n\r\npc-2;192.0.2.2;\r\n",
		"tabs and further columns":        "pc-1\t192.0.2.1\tRoom 12\npc-2\t192.0.2.2\tR&D/2\n",
		"quotes":                          `"pc-1","192.0.2.1","Doe, Jo"` + "\n" + `"pc-2","192.0.2.2",""`,
		"line breaks in a cell":           "pc-1,192.0.2.1,\"24\"\"\n\ngateway 192.0.2.254\"\r\npc-2,192.0.2.2,\"a,\"\r\n",
		"inch marks in unquoted cells":    "pc-1,192.0.2.1,24\"\npc-2,192.0.2.2,27\"\n",
		"spaces, and a comma in a note":   "pc-1 192.0.2.1 Doe, Jo\npc-2 192.0.2.2\n",
		"notes in other scripts":          "pc-1\t192.0.2.1\tТест\r\npc-2\t192.0.2.2\tĢ 上海\r\n",
		"only carriage returns":           "pc-1,192.0.2.1,a\rpc-2,192.0.2.2,b\r",
		"sep=;":                           "sep=;\npc-1;192.0.2.1;Doe, Jo\npc-2;192.0.2.2\n",
		"sep=, after a byte order mark":   "\ufeffsep=,\r\npc-1,192.0.2.1\r\npc-2,192.0.2.2\r\n",
		"sep= and a tab":                  "sep=\t\r\npc-1\t192.0.2.1\r\npc-2\t192.0.2.2\r\n",
		"a quoted and padded SEP=;":       "\"SEP=;\";;\r\npc-1;192.0.2.1;\r\npc-2;192.0.2.2;\r\n",
		"capitals, padding and a comment": "# name address\n  PC-1   192.0.2.1 \nPC-2 , 192.0.2.2\n",
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			hosts, printed, err := generateHosts(t, list)
			g.Expect(err).NotTo(HaveOccurred(), printed)
			g.Expect(hosts).To(HaveExactElements("pc-1 192.0.2.1", "pc-2 192.0.2.2"))
			g.Expect(printed).To(Equal("pc-1 192.0.2.1\npc-2 192.0.2.2\nHosts: 2\n"))
		})
	}
}

func TestLendingRecipeNamesEachSkippedLineThatHasAnAddress(t *testing.T) {
	for name, row := range map[string]struct{ list, message string }{
		"a comment":                  {"pc-1,192.0.2.1\n#pc-2,192.0.2.2\n", "line 2 is skipped, because it starts with #: #pc-2,192.0.2.2\n"},
		"a comment with spaces":      {"# pc-2 PC-2.example.com\npc-1 192.0.2.1\n", "line 1 is skipped, because it starts with #"},
		"a row between stray quotes": {"pc-1,192.0.2.1,\"Lab\npc-2,192.0.2.2,27\"\n", "line 2 is skipped, because it is inside the quotation marks that line 1 opens"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			hosts, printed, err := generateHosts(t, row.list)
			g.Expect(err).NotTo(HaveOccurred(), printed)
			g.Expect(hosts).To(HaveExactElements("pc-1 192.0.2.1"))
			g.Expect(printed).To(ContainSubstring(row.message))
		})
	}
}

func TestLendingRecipeKeepsEveryNameAndAddressOfALongList(t *testing.T) {
	g := NewWithT(t)
	list := []string{"007 192.0.2.255", "no 2001:db8::1"}
	for i := range 300 {
		list = append(list, fmt.Sprintf("pc-%[1]d pc-%[1]d.example.com", i))
	}
	hosts, printed, err := generateHosts(t, strings.Join(list, "\n"))
	g.Expect(err).NotTo(HaveOccurred(), printed)
	g.Expect(hosts).To(Equal(list))
}

func TestLendingRecipeNamesAnInvalidLineAndGeneratesNothing(t *testing.T) {
	const valid = "pc-1,192.0.2.1\r\n"
	for name, row := range map[string]struct{ list, message string }{
		"a header":                  {"name,address\n" + valid, `line 1: the second column must be an IP address .* but is "address"`},
		"no address":                {valid + "pc-2", `line 2: the second column must be an IP address .* but is ""`},
		"an empty cell":             {valid + "pc-2\t\t192.0.2.254", `line 2: the second column must be an IP address .* but is ""`},
		"an address beyond 255":     {valid + "pc-2,192.0.2.256", `line 2: the second column must be an IP address .* but is "192.0.2.256"`},
		"a MAC address":             {valid + "pc-2,00:00:5e:00:53:01", `line 2: the second column must be an IP address .* but is "00:00:5e:00:53:01"`},
		"no name":                   {valid + ",192.0.2.2", `line 2: "" is not a valid name`},
		"a name with an underscore": {valid + "pc_2,192.0.2.2", `line 2: "pc_2" is not a valid name`},
		"a name with a space":       {valid + "PC 2,192.0.2.2", `line 2: "PC 2" is not a valid name`},
		"an unclosed quote":         {"pc-2,192.0.2.2,\"Room\n" + valid, "line 1: a cell starts with a quotation mark that is never closed"},
		"a repeated name":           {valid + "PC-1,192.0.2.2", "line 2: an earlier line has"},
		"a repeated address":        {valid + "pc-2,192.0.2.1", "line 2: an earlier line has"},
		"UTF-16":                    {inUTF16("\ufeff" + valid), "line 1: the list is not in UTF-8: save it as CSV in UTF-8"},
		"UTF-16 appended to UTF-8":  {valid + inUTF16("pc-2,192.0.2.2"), "line 2: the list is not in UTF-8"},
		"an unsupported separator":  {"sep=|\npc-1|192.0.2.1\n", `line 1: sep=\| does not name a supported separator`},
		"a host in the line sep=":   {"sep=,pc-2,192.0.2.2\n" + valid, "line 1: .* does not name a supported separator"},
		"a header after sep=":       {"sep=,\r\nname,address\r\n" + valid, `line 2: the second column must be an IP address`},
		"no hosts":                  {"\r\n", "the list has no hosts"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			hosts, printed, err := generateHosts(t, row.list)
			g.Expect(err).To(HaveOccurred())
			g.Expect(printed).To(MatchRegexp(row.message))
			g.Expect(hosts).To(BeEmpty())
		})
	}
}

// The integration tests run the demo's manifest, because they have no k0smotron.
func TestLendingDemoDiffersFromTheGuideOnlyInItsProviders(t *testing.T) {
	g := NewWithT(t)
	withoutProviders := func(file string) (sm v1alpha1.ScheduledMachine) {
		page, err := doctest.Read(file)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(yaml.UnmarshalStrict([]byte(page.Manifests["host.yaml"]), &sm)).To(Succeed())
		sm.Spec.BootstrapRef.Kind = ""
		sm.Spec.InfrastructureSpec = nil
		return sm
	}
	g.Expect(withoutProviders("test/cmd/demo/lend/host.yaml")).To(Equal(withoutProviders(lendHosts)))
}
