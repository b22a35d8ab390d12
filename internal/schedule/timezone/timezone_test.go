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

package timezone

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

// British Columbia adopted permanent DST in March 2026, so only a recent database has the right offset for that winter.
func TestEmbeddedDatabaseHasRecentRuleChanges(t *testing.T) {
	g := NewWithT(t)
	r := selectDatabase(embeddedDatabase, t.TempDir())
	g.Expect(r.version >= "2026b").To(BeTrue(), r.version)
	zone, err := r.load("America/Vancouver")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(time.Date(2026, 12, 21, 9, 0, 0, 0, zone).UTC().Hour()).To(Equal(16))
	g.Expect(time.Date(2025, 12, 21, 9, 0, 0, 0, zone).UTC().Hour()).To(Equal(17))
	for _, name := range []string{"", "America", "Nowhere/City", "../UTC"} {
		_, err := r.loadEmbedded(name)
		g.Expect(err).To(HaveOccurred(), name)
	}
}

func TestSelectDatabasePrefersNewerVersion(t *testing.T) {
	for _, c := range []struct {
		file, text string
		host       bool
	}{
		{file: "tzdata.zi", text: "# version 2999a\n# ddeps\n", host: true},
		{file: "+VERSION", text: "2999a\n", host: true},
		{file: "tzdata.zi", text: "# version 2025b\n"},
		{file: "tzdata.zi", text: "no version\n"},
		{file: "other", text: "2999a\n"},
	} {
		g, host := NewWithT(t), t.TempDir()
		g.Expect(os.WriteFile(filepath.Join(host, c.file), []byte(c.text), 0o600)).To(Succeed())
		r := selectDatabase(embeddedDatabase, host)
		g.Expect(r.preferHost).To(Equal(c.host), "%+v", c)
		g.Expect(r.version == "2999a").To(Equal(c.host), "%+v", c)
	}
}

func TestLoadFallsBackToEmbeddedDatabase(t *testing.T) {
	g, host, own := NewWithT(t), t.TempDir(), &bytes.Buffer{}
	g.Expect(os.WriteFile(filepath.Join(host, "+VERSION"), []byte("2999a\n"), 0o600)).To(Succeed())
	berlin, err := fs.ReadFile(selectDatabase(embeddedDatabase, host).files, "Europe/Berlin")
	g.Expect(err).NotTo(HaveOccurred())
	archive := zip.NewWriter(own)
	file, err := archive.Create("Left/Out")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(file.Write(berlin)).Error().NotTo(HaveOccurred())
	g.Expect(archive.Close()).To(Succeed())
	r := selectDatabase(own.Bytes(), host)
	g.Expect(r.preferHost).To(BeTrue())
	g.Expect(r.load("Left/Out")).Error().NotTo(HaveOccurred())
	g.Expect(r.load("Nowhere/City")).Error().To(HaveOccurred())
}
