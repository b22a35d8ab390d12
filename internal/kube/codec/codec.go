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

// Package codec turns our own values into text, such as that of an annotation, and back.
package codec

import (
	"encoding/json"
	"hash/fnv"
	"strconv"
)

// Encode returns a value as JSON. It returns "" if the value has a time that RFC 3339 cannot express, such as one
// after the year 9999. A user can cause that, so it must not panic.
func Encode(value any) string {
	text, _ := json.Marshal(value)
	return string(text)
}

// Decode parses JSON, and rejects a value that [Encode] could not write back. For example, Go reads a time with the
// offset +24:00, but does not write it.
func Decode(text string, into any) error {
	if err := json.Unmarshal([]byte(text), into); err != nil {
		return err
	}
	_, err := json.Marshal(into)
	return err
}

// DecodeOrZero returns the zero value if [Decode] fails.
func DecodeOrZero[T any](text string) (value T) {
	if Decode(text, &value) != nil {
		return *new(T)
	}
	return value
}

// Hash returns a short hash of a text. Its results are stored, so they must not change.
func Hash(text string) string {
	hash := fnv.New64a()
	hash.Write([]byte(text))
	return strconv.FormatUint(hash.Sum64(), 36)
}
