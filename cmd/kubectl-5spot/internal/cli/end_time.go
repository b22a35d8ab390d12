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

package cli

import (
	"errors"
	"time"

	"github.com/prometheus/common/model"
)

// ParseDuration parses the value of --for. It accepts Go's syntax, and the syntax of Prometheus, which has
// days and weeks.
func ParseDuration(text string) (time.Duration, error) {
	d, err := time.ParseDuration(text)
	if err != nil {
		withDays, _ := model.ParseDuration(text)
		d = time.Duration(withDays)
	}
	if d < time.Second {
		return 0, errors.New("use a duration of at least 1s, such as 2h, 1h30m or 2d")
	}
	return d, nil
}

// ErrEndRequired is the error of a command that lacks both --until and --for.
var ErrEndRequired = errors.New("specify an end time, such as --until 22:00 or --for 2h")
