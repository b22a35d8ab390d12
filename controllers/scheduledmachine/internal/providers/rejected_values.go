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

package providers

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// valueIntroduction precedes the rejected value in the text of a field error.
var valueIntroduction = regexp.MustCompile(`(Invalid value|Duplicate value|Unsupported value|Not found): `)

// withoutRejectedStructs removes the rejected structs, maps and lists from an API server's error. They can hold a file's
// content or a password, and the error reaches the log, an Event and the status. The field and the cause stay.
func withoutRejectedStructs(err error) error {
	var rejection *apierrors.StatusError
	if !errors.As(err, &rejection) {
		return err
	}

	status := rejection.ErrStatus.DeepCopy()
	status.Message = omitStructs(status.Message)
	if status.Details != nil {
		for i, cause := range status.Details.Causes {
			status.Details.Causes[i].Message = omitStructs(cause.Message)
		}
	}
	return &apierrors.StatusError{ErrStatus: *status}
}

// omitStructs works on the text, because a webhook need not report its causes separately.
func omitStructs(message string) string {
	match := valueIntroduction.FindStringIndex(message)
	if match == nil {
		return message
	}

	before, rest := message[:match[1]], message[match[1]:]
	length, isStruct := measureValue(rest)
	if isStruct {
		return strings.TrimSuffix(before, ": ") + omitStructs(rest[length:])
	}
	return before + rest[:length] + omitStructs(rest[length:])
}

// measureValue returns the length of the value at the start of a text, which is in JSON or in Go's syntax, and whether
// that value has brackets.
func measureValue(text string) (length int, isStruct bool) {
	depth := 0
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			quoted, err := strconv.QuotedPrefix(text[i:])
			if err != nil { // The end of the value is unknown.
				return len(text), isStruct
			}
			i += len(quoted) - 1
		case depth == 0 && (c == ':' || c == ',' || c == ']'):
			return i, isStruct
		case c == '{' || c == '[':
			depth++
			isStruct = true
		case c == '}' || c == ']':
			depth--
		}
	}
	return len(text), isStruct
}
