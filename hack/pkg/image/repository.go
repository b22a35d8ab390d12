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

package image

import (
	"cmp"
	"errors"
	"regexp"
)

// Repository is a GitHub repository, as OWNER/NAME. It can be the value of a flag. The zero value stands for
// [DefaultRepository].
type Repository string

// DefaultRepository is the repository that the Go module path and the links in the sources name.
const DefaultRepository Repository = "5spot/cluster-api-addon-provider-5spot"

var repositoryName = regexp.MustCompile(`^[\w-]+/[\w.-]+$`)

// Set implements flag.Value.
func (r *Repository) Set(name string) error {
	if !repositoryName.MatchString(name) {
		return errors.New("must have the form OWNER/NAME")
	}
	*r = Repository(name)
	return nil
}

// String returns OWNER/NAME.
func (r Repository) String() string { return string(cmp.Or(r, DefaultRepository)) }

// URL returns the address of the repository's web page.
func (r Repository) URL() string { return "https://github.com/" + r.String() }
