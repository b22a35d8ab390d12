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

package release

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"text/template"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/image"
)

const (
	// ImagesFile is the name of the release file that lists the images by digest.
	ImagesFile = "images.txt"
	// ChecksumsFile is the name of the release file with the SHA-256 checksums of all other files.
	ChecksumsFile = "checksums.txt"
	// NotesFile is the name of the release notes, which are written beside the directory of the release files.
	NotesFile = "release-notes.md"
	// SubjectsFile is the name of the input for GitHub's attestation, which is written beside the notes. It has
	// the checksums of all release files and images.
	SubjectsFile = "release-subjects.txt"
)

//go:embed notes.md.tmpl
var notesTemplate string

// ReadDigests returns the digests of the images that `make images` pushed from dir, by image name. It fails unless
// all images of the release were pushed with its registry and tag.
func ReadDigests(dir string, o Options) (map[string]string, error) {
	list, err := os.ReadFile(filepath.Join(dir, image.PushedFile))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("reading the list of pushed images: %w", err)
	}
	pushed := map[string]string{}
	for reference := range strings.FieldsSeq(string(list)) {
		tagged, digest, _ := strings.Cut(reference, "@")
		pushed[tagged] = digest
	}
	digests := map[string]string{}
	for _, spec := range image.Release() {
		tagged := o.Registry + "/" + spec.Name + ":" + o.Tag
		if pushed[tagged] == "" {
			return nil, fmt.Errorf("the image %s was not pushed; run `make images ARGS=--push` with the same variables first", tagged)
		}
		digests[spec.Name] = pushed[tagged]
	}
	return digests, nil
}

// Complete adds the monitoring files, the list of images, the file at the path include and the checksums to the release
// files in dir. It writes [NotesFile] and [SubjectsFile] to the parent of dir.
func Complete(dir string, o Options, include string) error {
	files, err := monitoringFiles(o)
	if err != nil {
		return err
	}
	for _, spec := range image.Release() {
		files[ImagesFile] = fmt.Appendln(files[ImagesFile], o.reference(spec.Name))
	}
	files[filepath.Base(include)], err = os.ReadFile(include)
	if err != nil {
		return fmt.Errorf("reading the file to include: %w", err)
	}
	if err := addFiles(dir, files); err != nil {
		return err
	}
	sums, err := checksums(dir)
	if err != nil {
		return err
	}
	if err := addFiles(dir, map[string][]byte{ChecksumsFile: sums}); err != nil {
		return err
	}
	text, err := notes(o, files[ImagesFile])
	if err != nil {
		return err
	}
	return addFiles(filepath.Dir(dir), map[string][]byte{NotesFile: text, SubjectsFile: subjects(o, sums)})
}

// monitoringFiles returns the alert rules and dashboards by name. Their links lead to the release's own documentation.
func monitoringFiles(o Options) (map[string][]byte, error) {
	sourceLink := []byte(image.DefaultRepository.URL() + "/blob/main/")
	releaseLink := []byte(o.sourceURL(""))
	files := map[string][]byte{}
	for _, kind := range []string{"alerts", "dashboards"} {
		dir := filepath.Join(o.Root, "templates", kind)
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, fmt.Errorf("listing the %s: %w", kind, err)
		}
		for _, entry := range entries {
			data, err := os.ReadFile(filepath.Join(dir, entry.Name()))
			if err != nil {
				return nil, fmt.Errorf("reading the %s: %w", kind, err)
			}
			files[kind+"-"+entry.Name()] = bytes.ReplaceAll(data, sourceLink, releaseLink)
		}
	}
	return files, nil
}

// checksums returns the checksums of the files in dir, in the format of sha256sum.
func checksums(dir string) ([]byte, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("listing the release files: %w", err)
	}
	var sums []byte
	for _, entry := range entries {
		data, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return nil, fmt.Errorf("computing a checksum: %w", err)
		}
		sums = fmt.Appendf(sums, "%x  %s\n", sha256.Sum256(data), entry.Name())
	}
	return sums, nil
}

// subjects returns the contents of [SubjectsFile]: the checksums in sums, the checksum of [ChecksumsFile] itself, and
// the digests of the images.
func subjects(o Options, sums []byte) []byte {
	all := fmt.Appendf(nil, "%s%x  %s\n", sums, sha256.Sum256(sums), ChecksumsFile)
	for _, spec := range image.Release() {
		all = fmt.Appendf(all, "%s  %s/%s\n", strings.TrimPrefix(o.Digests[spec.Name], "sha256:"), o.Registry, spec.Name)
	}
	return all
}

// notes returns the release notes, which explain how to install and verify the release.
func notes(o Options, images []byte) ([]byte, error) {
	parsed, err := template.New("notes").Funcs(template.FuncMap{"download": o.downloadURL, "source": o.sourceURL}).Parse(notesTemplate)
	if err != nil {
		return nil, fmt.Errorf("parsing the template of the release notes: %w", err)
	}
	var text bytes.Buffer
	// runtime.Version is also the Go version of the release, because `go run` uses the same toolchain.
	err = parsed.Execute(&text, map[string]any{"Version": o.Version, "Repository": o.Repository, "Images": string(images), "Go": runtime.Version()})
	if err != nil {
		return nil, fmt.Errorf("writing the release notes: %w", err)
	}
	return text.Bytes(), nil
}
