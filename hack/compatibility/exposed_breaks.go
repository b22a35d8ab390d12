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

package main

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// hiddenName matches the name of a hidden type in the result of [listExposed].
var hiddenName = regexp.MustCompile(`<\w[^<> ]*>`)

// exposedBreaks compares two results of [listExposed]. A hidden type is compared with the type that has its place in a
// signature now, so it can move or get another name. A new public signature with a hidden type is a break too,
// because it would freeze that type. So is a new member of a frozen type that mentions a further hidden type.
func exposedBreaks(was, is string) ([]string, error) {
	c := comparison{before: parseList(was), now: parseList(is), successors: map[string]string{}}
	for _, name := range slices.Sorted(maps.Keys(c.before)) {
		if !hiddenName.MatchString(name) {
			c.compareEntry(name, name)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(c.now)) {
		isNewAndPublic := c.before[name] == "" && !hiddenName.MatchString(name)
		exposed := hiddenName.FindString(c.now[name])
		if isNewAndPublic && exposed != "" {
			c.breaks = append(c.breaks, fmt.Sprintf("%s is new and exposes %s: unexport it, or use a public type", name, exposed))
		}
	}

	c.checkNewMembers()
	return c.breaks, nil
}

// comparison follows the signatures of two lists in step.
type comparison struct {
	before, now map[string]string
	// successors maps each released hidden type to its current name.
	successors map[string]string
	breaks     []string
}

func (c *comparison) compareEntry(oldName, newName string) {
	was := c.before[oldName]
	is := cmp.Or(c.now[newName], c.now[strings.Replace(newName, pointerOnly, "", 1)]) // A pointer has the methods of its value.
	switch {
	case is == "":
		c.breaks = append(c.breaks, oldName+" was removed")
	case !slices.Equal(hiddenName.Split(was, -1), hiddenName.Split(is, -1)):
		c.breaks = append(c.breaks, fmt.Sprintf("%s changed from %q to %q", oldName, was, is))
	default:
		newTypes := hiddenName.FindAllString(is, -1)
		for i, oldType := range hiddenName.FindAllString(was, -1) {
			c.compareType(oldType, newTypes[i])
		}
	}
}

func (c *comparison) compareType(oldType, newType string) {
	successor := c.successors[oldType]
	if successor == newType {
		return
	}
	if successor != "" { // A program can no longer pass a value from one place to the other.
		c.breaks = append(c.breaks, fmt.Sprintf("%s was split into %s and %s", oldType, successor, newType))
		return
	}

	c.successors[oldType] = newType
	for _, name := range slices.Sorted(maps.Keys(c.before)) {
		member, isOfType := strings.CutPrefix(name, oldType)
		if isOfType {
			c.compareEntry(name, newType+member)
		}
	}
}

// checkNewMembers adds a break for each new member of a frozen type that mentions a hidden type that is not frozen.
func (c *comparison) checkNewMembers() {
	frozen := c.frozenTypes()
	isFurther := func(hidden string) bool { return frozen[hidden] == "" }
	for _, name := range slices.Sorted(maps.Keys(c.now)) {
		owner := hiddenName.FindString(name)
		releasedOwner, isFrozen := frozen[owner]
		if !isFrozen || c.before[releasedOwner+strings.TrimPrefix(name, owner)] != "" {
			continue
		}

		mentioned := hiddenName.FindAllString(c.now[name], -1)
		if i := slices.IndexFunc(mentioned, isFurther); i >= 0 {
			c.breaks = append(c.breaks, fmt.Sprintf("%s is new and exposes %s, which the next release would freeze: "+
				"unexport the member, or replace it with a function of its package", name, mentioned[i]))
		}
	}
}

// frozenTypes maps the current name of each released hidden type to its released name. A type to which no unchanged
// signature leads has no successor, and is assumed to have kept its name.
func (c *comparison) frozenTypes() map[string]string {
	frozen := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(c.before)) {
		if hiddenName.FindString(name) == name {
			frozen[cmp.Or(c.successors[name], name)] = name
		}
	}
	return frozen
}
