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

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
)

// maxMessageBytes keeps a condition message well below the API limit of 32 KiB, however many errors it
// quotes.
const maxMessageBytes = 4096

// volatileText matches the parts of an error that differ between attempts: the current time in certificate
// errors, and the local address of a connection.
var volatileText = regexp.MustCompile(`current time \S+ |\S+:\d+->`)

// Set sets a condition after passing its message through [Message].
func Set(o conditions.Setter, c metav1.Condition) {
	c.Message = Message(c.Message)
	conditions.Set(o, c)
}

// SetOrDelete sets a condition like [Set], or deletes that type of condition if c is nil.
func SetOrDelete(o conditions.Setter, conditionType string, c *metav1.Condition) {
	if c == nil {
		conditions.Delete(o, conditionType)
		return
	}
	Set(o, *c)
}

// Message turns a text that may quote errors into a condition message that is the same for every retry. A
// message that changed each time would cause a status write, which would trigger the next attempt
// immediately.
func Message(text string) string {
	if strings.Contains(text, "->") || strings.Contains(text, "current time") { // The pattern is slow on long texts.
		text = volatileText.ReplaceAllString(text, "")
	}
	return Shorten(printable.Lines(text), maxMessageBytes)
}

// Shorten truncates a message to limit bytes. It appends an ellipsis if it removed anything.
func Shorten(message string, limit int) string {
	if len(message) <= limit {
		return message
	}
	return strings.ToValidUTF8(message[:limit], "") + " …"
}

// ShortenMiddle is like [Shorten], but keeps the start and the end of the message.
func ShortenMiddle(message string, limit int) string {
	if len(message) <= limit {
		return message
	}
	return Shorten(message, limit/2) + " " + strings.ToValidUTF8(message[len(message)-limit/2:], "")
}

// JoinTruncated joins the first five items with commas, and appends the number of remaining items.
func JoinTruncated(all []string) string {
	const limit = 5
	if len(all) <= limit {
		return strings.Join(all, ", ")
	}
	return joinFirst(all, limit)
}

// JoinWithin joins as many items with commas as fit into limit bytes, but at least one. It then appends the number of
// remaining items, which can exceed the limit.
func JoinWithin(all []string, limit int) string {
	const separator = ", "
	length := -len(separator)
	for i, item := range all {
		length += len(separator) + len(item)
		if i > 0 && length > limit {
			return joinFirst(all, i)
		}
	}
	return strings.Join(all, separator)
}

func joinFirst(all []string, count int) string {
	return fmt.Sprintf("%s and %d more", strings.Join(all[:count], ", "), len(all)-count)
}

// Count returns a number with a noun that has a regular plural, such as "1 Machine" or "2 Machines".
func Count(n int32, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
