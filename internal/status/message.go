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

package status

import (
	"fmt"
	"regexp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
)

// maxMessage keeps a condition's message, which may quote any number of errors, well below the
// API's limit of 32 KiB.
const maxMessage = 4096

// passing is what errors tell of one attempt alone: the time, as those of certificates do, and
// the own end of a connection.
var passing = regexp.MustCompile(`current time \S+ |\S+:\d+->`)

// Set sets a condition whose message may quote errors.
func Set(o conditions.Setter, c metav1.Condition) {
	c.Message = Message(c.Message)
	conditions.Set(o, c)
}

// Message makes a condition's message of a text that may quote errors. It stays the same as long
// as they do: a status that is another one after each attempt would be written each time, and be
// the event that brings the next attempt at once.
func Message(text string) string {
	return Shorten(passing.ReplaceAllString(text, ""), maxMessage)
}

// Shorten cuts what is longer than so many bytes, and shows it.
func Shorten(message string, most int) string {
	if len(message) <= most {
		return message
	}
	return strings.ToValidUTF8(message[:most], "") + " …"
}

// JoinTruncated joins what there is to say, but no more than anybody reads.
func JoinTruncated(all []string) string {
	const most = 5
	if len(all) <= most {
		return strings.Join(all, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(all[:most], ", "), len(all)-most)
}
