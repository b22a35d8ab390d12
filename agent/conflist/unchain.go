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

// Unchain takes our plugin out of every list in a configuration. Chain adds it to one, and others
// copy that: Multus has the configuration of the base CNI in a list within its own. All else stays
// byte for byte. Errors: ErrMalformed, and ErrOnlyOurs where a list would be empty.
func Unchain(data []byte) ([]byte, error) {
	if !json.Valid(data) { // It also bounds how deep values lie in each other.
		return nil, fmt.Errorf("%w: it is no JSON", ErrMalformed)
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

// kind is an object, as which plugin's configuration it may be.
type pluginType string

// span is a part of a text.
type span struct{ start, end int }

// cutter finds what to cut out of a text that is valid.
type entryFinder struct {
	text []byte
	dec  *json.Decoder
	cuts []span
	// err is the first that there was.
	err error
}

// value reads the next one. It returns a scalar as it is, of an object its kind, of a list nothing.
func (c *entryFinder) readValue() any {
	token, err := c.dec.Token()
	c.err = cmp.Or(c.err, err) // A number may be too large.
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
		if strings.EqualFold(key.(string), "type") { // As encoding/json, and so the runtime, reads it.
			text, _ := value.(string)
			objectType = pluginType(text)
		}
	}
	_, _ = c.dec.Token() // The closing brace.
	return objectType
}

func (c *entryFinder) readArray() {
	// before is where the element before ends; leading, where ours begin that no other is before.
	previousEnd, leadingStart, seenOther := 0, -1, false
	for c.dec.More() {
		start, outerCuts := c.nextOffset(), len(c.cuts)
		value := c.readValue()
		end := int(c.dec.InputOffset())
		if value == pluginType(agent.PluginType) {
			c.cuts = c.cuts[:outerCuts] // That goes with it.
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
	_, _ = c.dec.Token() // The closing bracket.
}

// next is where the next element of a list begins.
func (c *entryFinder) nextOffset() int {
	return len(c.text) - len(bytes.TrimLeft(c.text[c.dec.InputOffset():], jsonWhitespace+","))
}
