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

// Package cloudinit parses the files and commands in the cloud-config data of Cluster API's kubeadm bootstrap
// provider. It rejects other cloud-config features, because ignoring them would make tests misleading.
package cloudinit

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"regexp"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"
)

// Config lists the steps of a machine's first boot, in order.
type Config struct {
	BootCommands []string `json:"bootcmd,omitempty"`
	Files        []File   `json:"write_files,omitempty"`
	Commands     []string `json:"runcmd,omitempty"`
}

// File is a file to write.
type File struct {
	Path string `json:"path"`
	// Owner is USER:GROUP. It defaults to root.
	Owner string `json:"owner,omitempty"`
	// Permissions is an octal mode. It defaults to 0644.
	Permissions string `json:"permissions,omitempty"`
	Encoding    string `json:"encoding,omitempty"`
	Append      bool   `json:"append,omitempty"`
	Content     string `json:"content,omitempty"`
}

const (
	header = "#cloud-config"
	jinja  = "## template: jinja"
)

// Is reports whether bootstrap data is a cloud-config.
func Is(data []byte) bool {
	text := strings.TrimPrefix(string(data), jinja+"\n")
	return strings.HasPrefix(text, header)
}

// Parse parses a cloud-config. The variables are the instance metadata that its template can use, such as ds.meta_data.local_hostname.
func Parse(data []byte, variables map[string]string) (*Config, error) {
	text := string(data)
	if strings.HasPrefix(text, jinja) {
		var err error
		if text, err = render(text, variables); err != nil {
			return nil, err
		}
	}
	c := &Config{}
	if err := yaml.UnmarshalStrict([]byte(text), c); err != nil {
		return nil, fmt.Errorf("only bootcmd, write_files and runcmd of a cloud-config are supported, and each command must be a string: %w", err)
	}
	return c, nil
}

var expression = regexp.MustCompile(`{{\s*(.*?)\s*}}`)

func render(text string, variables map[string]string) (string, error) {
	for _, other := range []string{"{%", "{#"} {
		if strings.Contains(text, other) {
			return "", fmt.Errorf("the cloud-config is a jinja template with %q, which this machine does not know: it fills in {{ variables }} alone", other)
		}
	}
	var errs []error
	text = expression.ReplaceAllStringFunc(text, func(found string) string {
		name := expression.FindStringSubmatch(found)[1]
		value, known := variables[name]
		if !known {
			errs = append(errs, fmt.Errorf("the cloud-config asks for %s, which this machine does not know of itself", found))
		}
		return value
	})
	return text, errors.Join(errs...)
}

// File returns the file that is written to a path, or nil.
func (c *Config) File(path string) *File {
	for i := range c.Files {
		if c.Files[i].Path == path {
			return &c.Files[i]
		}
	}
	return nil
}

// Mode returns the file's permissions.
func (f *File) Mode() (fs.FileMode, error) {
	if f.Permissions == "" {
		return 0o644, nil
	}
	mode, err := strconv.ParseUint(f.Permissions, 8, 32)
	if err != nil {
		return 0, fmt.Errorf("permissions of %s: %w", f.Path, err)
	}
	return fs.FileMode(mode), nil
}

// Data returns the file's content.
func (f *File) Data() ([]byte, error) {
	data := []byte(f.Content)
	var err error
	switch f.Encoding {
	case "":
		return data, nil
	case "base64", "gzip+base64":
		if data, err = base64.StdEncoding.DecodeString(strings.TrimSpace(f.Content)); err != nil {
			return nil, fmt.Errorf("content of %s: %w", f.Path, err)
		}
	case "gzip":
	default:
		return nil, fmt.Errorf("encoding of %s: %q should be base64, gzip or gzip+base64", f.Path, f.Encoding)
	}
	if f.Encoding == "base64" {
		return data, nil
	}
	unzipped, err := gzip.NewReader(bytes.NewReader(data))
	if err == nil {
		data, err = io.ReadAll(unzipped)
	}
	if err != nil {
		return nil, fmt.Errorf("content of %s: %w", f.Path, err)
	}
	return data, nil
}
