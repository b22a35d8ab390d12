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

// Package codec turns our own values into text, such as that of an annotation, without errors that cannot occur.
package codec

import (
	"encoding/json"
	"hash/fnv"
	"strconv"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
)

// Encode returns a value as JSON. It panics if the type cannot be encoded.
func Encode(value any) string {
	text, err := json.Marshal(value)
	utilruntime.Must(err) // Strings, numbers and metav1 times can always be encoded.
	return string(text)
}

// DecodeOrZero returns the zero value if the text is not valid JSON for the type.
func DecodeOrZero[T any](text string) (value T) {
	if json.Unmarshal([]byte(text), &value) != nil {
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
