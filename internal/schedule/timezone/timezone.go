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

// Package timezone loads time zones from an up-to-date IANA database. Time zone rules change several times a year,
// sometimes with only weeks of notice, and Go's copy is updated only with Go releases. This package therefore
// embeds its own copy, which `make time-zones` updates. It uses the host's database if that is newer.
package timezone

import (
	"archive/zip"
	"bytes"
	_ "embed" // for the database
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

// embeddedDatabase is the IANA time zone database (public domain) as compiled by Debian. It is a zip archive with
// one file per zone. The archive comment holds the database version.
//
//go:embed zoneinfo.zip
var embeddedDatabase []byte

// hostZoneinfoDir is the location of the time zone database on Linux and macOS.
const hostZoneinfoDir = "/usr/share/zoneinfo"

// zoneinfoEnvVar is the environment variable that points Go programs to a custom time zone database.
const zoneinfoEnvVar = "ZONEINFO"

// database records whether time zones are loaded from the host or from the embedded archive.
type database struct {
	version    string
	preferHost bool        // Try the host's database before the embedded one.
	files      *zip.Reader // The contents of the embedded archive.
}

var selectedDatabase = sync.OnceValue(func() database { return selectDatabase(embeddedDatabase, hostZoneinfoDir) })

// selectDatabase selects the newer of the embedded database and the host's. It selects the embedded one if the
// version of the host's database is unknown.
func selectDatabase(embedded []byte, hostDir string) database {
	files, err := zip.NewReader(bytes.NewReader(embedded), int64(len(embedded)))
	if err != nil {
		return database{version: hostVersion(hostDir), preferHost: true, files: &zip.Reader{}} // The embedded archive is invalid.
	}
	// Versions sort as strings: 2026b < 2026f < 2027a.
	if version := hostVersion(hostDir); version > files.Comment {
		return database{version: version, preferHost: true, files: files}
	}
	return database{version: files.Comment, files: files}
}

// hostVersion returns the version of the time zone database in dir, or "" if dir has no version file.
func hostVersion(dir string) string {
	for name, prefix := range map[string]string{"tzdata.zi": "# version ", "+VERSION": ""} {
		text, err := os.ReadFile(filepath.Join(dir, name))
		line, _, _ := strings.Cut(string(text), "\n")
		if version, found := strings.CutPrefix(line, prefix); found && err == nil {
			return strings.TrimSpace(version)
		}
	}
	return ""
}

// Version returns the version of the time zone database in use, such as 2026f. If ZONEINFO is set, it returns the
// value of that variable.
func Version() string {
	if os.Getenv(zoneinfoEnvVar) != "" {
		return os.Getenv(zoneinfoEnvVar)
	}
	return selectedDatabase().version
}

// Format formats t for messages, in the time zone of t. It omits the seconds if they are zero.
func Format(t time.Time) string {
	if t.Second() != 0 {
		return t.Format("Mon 2006-01-02 15:04:05 MST")
	}
	return t.Format("Mon 2006-01-02 15:04 MST")
}

// Load returns the time zone with the given IANA name.
func Load(name string) (*time.Location, error) {
	if os.Getenv(zoneinfoEnvVar) != "" {
		return time.LoadLocation(name)
	}
	return selectedDatabase().load(name)
}

// load loads a time zone from the preferred database and falls back to the other one. The fallback is needed
// because Debian and Ubuntu ship legacy names, such as US/Pacific, in a separate package.
func (db database) load(name string) (*time.Location, error) {
	first, second := db.loadEmbedded, time.LoadLocation
	if db.preferHost {
		first, second = second, first
	}
	if zone, err := first(name); err == nil {
		return zone, nil
	}
	return second(name)
}

func (db database) loadEmbedded(name string) (*time.Location, error) {
	data, err := fs.ReadFile(db.files, name)
	if err != nil {
		return nil, fmt.Errorf("reading time zone %s: %w", name, err)
	}
	return time.LoadLocationFromTZData(name, data)
}
