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

package manifest

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	yaml "go.yaml.in/yaml/v4"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"k8s.io/cli-runtime/pkg/resource"
)

// maxInputBytes limits the size of each input. Parsing needs many times as much memory as the input itself.
const maxInputBytes = 10 << 20

// stdinName is the file name that selects standard input.
const stdinName = "-"

// ReadInput returns the content of a file, of a URL, or of standard input. It stops reading at maxInputBytes.
func ReadInput(cmd *cobra.Command, name string) ([]byte, error) {
	in, err := openInput(cmd, name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = in.Close() }()
	data, err := io.ReadAll(io.LimitReader(in, maxInputBytes+1))
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", InputName(name), err)
	}
	if len(data) > maxInputBytes {
		return nil, fmt.Errorf("%s is larger than the limit of %d MiB: check that it is the right input, or split it", InputName(name), maxInputBytes>>20)
	}
	return data, nil
}

func openInput(cmd *cobra.Command, name string) (io.ReadCloser, error) {
	if name == stdinName {
		return io.NopCloser(cmd.InOrStdin()), nil
	}
	if !isURL(name) {
		return os.Open(name)
	}

	request, err := http.NewRequestWithContext(cmd.Context(), http.MethodGet, name, nil)
	if err != nil {
		return nil, err
	}

	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		_ = response.Body.Close()
		return nil, fmt.Errorf("reading %s: the server responded with %s", request.URL.Redacted(), response.Status)
	}
	return response.Body, nil
}

func isURL(name string) bool {
	return strings.HasPrefix(name, "http://") || strings.HasPrefix(name, "https://")
}

// InputName returns the name of an input for use in messages.
func InputName(name string) string {
	if name == stdinName {
		return "standard input"
	}
	return name
}

// AddFilenameFlag adds -f to a command that passes its value to ReadObjects.
func AddFilenameFlag(cmd *cobra.Command, files *[]string) {
	cmd.Flags().StringArrayVarP(files, "filename", "f", nil, "Manifest `file`, directory or URL, or - for standard input; can be repeated or comma-separated")
	cobra.CheckErr(cmd.MarkFlagFilename("filename", "json", "yaml", "yml"))
}

// unquotedMetadataError matches the error of kubectl's manifest decoder for a name, label or annotation that YAML
// parses as a number or boolean.
var unquotedMetadataError = regexp.MustCompile(`cannot unmarshal (number|bool) into Go struct field ObjectMeta\.\S+ of type string$`)

// maxDecodeErrorLength limits the errors of kubectl's manifest decoder, some of which quote the whole document.
const maxDecodeErrorLength = 500

// ReadObjects decodes the manifests that -f selects, and replaces lists with their items. Each Info holds an
// *unstructured.Unstructured. It opens the files itself, because resource.Builder cannot limit their size.
func ReadObjects(cmd *cobra.Command, files []string) ([]*resource.Info, error) {
	var all []*resource.Info
	for _, pattern := range splitFilenames(files) {
		names, err := expandFilename(pattern)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			data, err := ReadInput(cmd, name)
			if err != nil {
				return nil, err
			}
			infos, err := decodeObjects(data, InputName(name))
			if err != nil {
				return nil, err
			}
			all = append(all, infos...)
		}
	}
	return all, nil
}

// decodeObjects decodes the manifests of one input.
func decodeObjects(data []byte, name string) ([]*resource.Info, error) {
	// Windows tools write a byte order mark, and often UTF-16.
	text, _, err := transform.Bytes(transform.Chain(unicode.BOMOverride(transform.Nop), encoding.UTF8Validator), data)
	if err != nil {
		return nil, fmt.Errorf("%s is not valid UTF-8: save it as UTF-8", name)
	}
	if bytes.Contains(text, []byte("\r---")) { // The decoder would silently drop all but the first document.
		return nil, fmt.Errorf("%s has lines that end in CR alone: save it with LF or CRLF line endings", name)
	}

	infos, err := resource.NewLocalBuilder().Unstructured().Flatten().Stream(bytes.NewReader(text), name).Do().Infos()
	switch {
	case err == nil:
	case strings.HasPrefix(err.Error(), "error parsing "):
		err = cmp.Or(findSyntaxError(text, name), err)
	case unquotedMetadataError.MatchString(err.Error()):
		err = fmt.Errorf("%w: put the value in quotes", err)
	case len(err.Error()) > maxDecodeErrorLength:
		err = fmt.Errorf("%.*s [truncated]", maxDecodeErrorLength, err.Error())
	}
	return infos, err
}

// findSyntaxError returns the first YAML error with its line in the file, or nil. kubectl's decoder counts lines from the
// start of each document, and often names the line before the faulty one.
func findSyntaxError(text []byte, name string) error {
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	var err error
	for err == nil {
		err = decoder.Decode(new(any))
	}

	fault, isFault := errors.AsType[*yaml.LoadError](err)
	if !isFault {
		return nil
	}
	problem := fmt.Sprintf("line %d: %.*s", fault.Mark.Line, maxDecodeErrorLength, fault.Message)
	if fault.ContextMsg != "" && fault.ContextMark.Line != fault.Mark.Line {
		problem += fmt.Sprintf(", %s that begins in line %d", fault.ContextMsg, fault.ContextMark.Line)
	}
	return fmt.Errorf("%s is not valid YAML in UTF-8: %s", name, problem)
}

// splitFilenames splits the values of -f at commas, as kubectl does. It keeps a value whole if it matches a file, or
// if it is a single URL.
func splitFilenames(values []string) (names []string) {
	for _, value := range values {
		parts := strings.Split(value, ",")
		if _, err := expandFilename(value); err == nil && !slices.ContainsFunc(parts[1:], isURL) {
			parts = []string{value}
		}
		names = append(names, parts...)
	}
	return names
}

// expandFilename returns the inputs that one value of -f selects. Like kubectl, it expands glob patterns, and
// replaces a directory with the manifests in it.
func expandFilename(pattern string) ([]string, error) {
	paths := []string{pattern}
	if pattern == stdinName || isURL(pattern) {
		return paths, nil
	}
	if _, err := os.Stat(pattern); errors.Is(err, fs.ErrNotExist) {
		if paths, _ = filepath.Glob(pattern); len(paths) == 0 {
			return nil, fmt.Errorf("the path %q does not exist", pattern)
		}
	}

	var names []string
	for _, path := range paths {
		if info, err := os.Stat(path); err != nil || !info.IsDir() {
			names = append(names, path) // Opening the file reports the error.
			continue
		}
		entries, err := os.ReadDir(path)
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			if !entry.IsDir() && slices.Contains(resource.FileExtensions, filepath.Ext(entry.Name())) {
				names = append(names, filepath.Join(path, entry.Name()))
			}
		}
	}

	if len(names) == 0 {
		return nil, fmt.Errorf("%s has no manifests: their names must end in %s", pattern, strings.Join(resource.FileExtensions, ", "))
	}
	return names, nil
}
