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

package stuck

import "regexp"

// quoteStart matches only the kinds of infrastructure providers, such as AWSMachine. Other messages, including those of
// earlier releases, say what a Machine or a Cluster reports.
var quoteStart = regexp.MustCompile(`\b[A-Z]\w*Machine(Pool)? [a-z0-9.-]+ reports \S`)

// HasQuote reports whether a message contains the [Explanation.Cause] of an infrastructure object. It reads our own
// message, because no reason or field holds this fact, and `kubectl 5spot status` usually reads no Machines.
func HasQuote(message string) bool { return quoteStart.MatchString(message) }
