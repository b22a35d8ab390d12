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

package property

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"pgregory.net/rapid"
)

func TestCheckRepeatsTheInputsOfAShorterRun(t *testing.T) {
	var few, all []int
	CheckN(t, 10, func(t *rapid.T) { few = append(few, rapid.Int().Draw(t, "input")) })
	Check(t, func(t *rapid.T) { all = append(all, rapid.Int().Draw(t, "input")) })

	g := NewWithT(t)
	g.Expect(len(all)).To(BeNumerically(">", len(few)))
	g.Expect(all[:len(few)]).To(Equal(few))
}

func TestNoTestDrawsInputsWithoutASeed(t *testing.T) {
	unseeded := regexp.MustCompile(`\b(rapid\.(Make)?Check|rand\.(N|Int\w*|Uint\w*|Float\w*|Perm|Shuffle))\(`)
	ignored := regexp.MustCompile(`^(bin|node_modules|\..+)$`)
	root := os.DirFS("../../..")
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil, name == ".":
			return err
		case entry.IsDir() && ignored.MatchString(entry.Name()):
			return fs.SkipDir
		case !strings.HasSuffix(name, "_test.go"):
			return nil
		}
		source, err := fs.ReadFile(root, name)
		if call := unseeded.FindSubmatch(source); call != nil {
			t.Errorf("%s calls %s: use property.Check, or rand.New with a fixed seed", name, call[1])
		}
		return err
	})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
}
