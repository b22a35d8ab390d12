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

package conflist

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
)

// Unchain removes the aether-cni entries from every JSON array in a configuration, and preserves all
// other bytes. Nested arrays are included because Multus embeds a copy of the primary CNI's
// configuration in its own. It can return ErrMalformed, or ErrOnlyOurs if an array would become empty.
func Unchain(data []byte) ([]byte, error) {
	if !json.Valid(data) { // Valid also limits the nesting depth, which bounds the recursion.
		return nil, fmt.Errorf("%w: invalid JSON", ErrMalformed)
	}

	c := entryFinder{text: data, dec: json.NewDecoder(bytes.NewReader(data))}
	if c.readValue() == pluginType(agent.PluginType) {
		return nil, cmp.Or(c.err, ErrOnlyOurs)
	}
	if c.err != nil {
		return nil, c.err
	}

	slices.SortFunc(c.cuts, func(a, b span) int { return cmp.Compare(a.start, b.start) })
	var result []byte
	offset := 0
	for _, cut := range c.cuts {
		result = append(result, data[offset:cut.start]...)
		offset = cut.end
	}
	return append(result, data[offset:]...), nil
}

// pluginType is the value of a JSON object's "type" field.
type pluginType string

// span is a range of byte offsets.
type span struct{ start, end int }

// entryFinder walks valid JSON and collects the byte ranges of the aether-cni entries to remove.
type entryFinder struct {
	text []byte
	dec  *json.Decoder
	cuts []span
	// err is the first error encountered.
	err error
}

// readValue consumes the next JSON value. It returns the token for a scalar, the pluginType for an
// object, and nil for an array.
func (c *entryFinder) readValue() any {
	token, err := c.dec.Token()
	c.err = cmp.Or(c.err, err) // Even valid JSON can contain a number that is out of range.
	switch token {
	case json.Delim('{'):
		return c.readObject()
	case json.Delim('['):
		c.readArray()
		return nil
	}
	return token
}

func (c *entryFinder) readObject() (objectType pluginType) {
	for c.dec.More() {
		key, _ := c.dec.Token()
		value := c.readValue()
		if strings.EqualFold(key.(string), "type") { // Runtimes use encoding/json, which matches keys case-insensitively.
			text, _ := value.(string)
			objectType = pluginType(text)
		}
	}
	_, _ = c.dec.Token() // Consume the closing brace.
	return objectType
}

func (c *entryFinder) readArray() {
	// previousEnd is the end offset of the previous element. leadingStart is the start offset of the
	// aether-cni entries at the beginning of the array, or -1 if there are none.
	previousEnd, leadingStart, seenOther := 0, -1, false
	for c.dec.More() {
		start, outerCuts := c.nextOffset(), len(c.cuts)
		value := c.readValue()
		end := int(c.dec.InputOffset())
		if value == pluginType(agent.PluginType) {
			c.cuts = c.cuts[:outerCuts] // The whole element is removed, so discard the byte ranges found inside it.
			if seenOther {
				c.cuts = append(c.cuts, span{previousEnd, end})
			} else if leadingStart < 0 {
				leadingStart = start
			}
		} else {
			if leadingStart >= 0 {
				c.cuts = append(c.cuts, span{leadingStart, start})
			}
			leadingStart, seenOther = -1, true
		}
		previousEnd = end
	}

	if leadingStart >= 0 {
		c.err = cmp.Or(c.err, ErrOnlyOurs)
	}
	_, _ = c.dec.Token() // Consume the closing bracket.
}

// nextOffset returns the offset at which the next array element starts.
func (c *entryFinder) nextOffset() int {
	return len(c.text) - len(bytes.TrimLeft(c.text[c.dec.InputOffset():], jsonWhitespace+","))
}
