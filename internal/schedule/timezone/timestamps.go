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
	"regexp"
	"time"
)

// timestampPattern matches the RFC 3339 UTC timestamps in condition messages of this provider and of Cluster API.
var timestampPattern = regexp.MustCompile(`\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)

// ConvertTimestamps converts the UTC timestamps in a message to a time zone.
func ConvertTimestamps(text string, zone *time.Location) string {
	return timestampPattern.ReplaceAllStringFunc(text, func(utc string) string {
		t, err := time.Parse(time.RFC3339, utc)
		if err != nil {
			return utc
		}
		return Format(t.In(zone))
	})
}
