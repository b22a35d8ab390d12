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

package sizing

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/lists"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

// maxEditsAtOnce is the number of edits of one object that can lie between two writes to a pool, for the message to
// still name that object.
const maxEditsAtOnce = 5

// objectVersion identifies the spec of a ScheduledPool, or of a SharedSchedule that it uses.
type objectVersion struct {
	// kind and name are for messages. The name has a namespace if that is not the pool's.
	kind, name string
	uid        types.UID
	generation int64
}

func versionsOf(objects inputs.PoolObjects) []objectVersion {
	sp := objects.ScheduledPool
	all := []objectVersion{{kind: "ScheduledPool", name: sp.Name, uid: sp.UID, generation: sp.Generation}}
	for _, shared := range objects.Shared {
		if shared == nil {
			continue
		}
		name := shared.Name
		if shared.Namespace != sp.Namespace {
			name = shared.Namespace + "/" + name
		}
		all = append(all, objectVersion{kind: "SharedSchedule", name: name, uid: shared.UID, generation: shared.Generation})
	}
	return all
}

// revisionOf returns the hash that is stored on a pool. If its format changed, an upgrade would look like an edit.
func revisionOf(versions []objectVersion) string {
	texts := lists.Map(versions, func(v objectVersion) string { return string(v.uid) + "/" + strconv.FormatInt(v.generation, 10) })
	slices.Sort(texts)
	return codec.Hash(strings.Join(texts, " "))
}

// editedSince names the object that was edited since the schedule had an earlier revision. A pool stores only that hash,
// so this searches for the object whose earlier generation reproduces it. If there is none, for example because two
// objects were edited at once, the result names all candidates.
func (s Source) editedSince(revision string) string {
	usesShared := len(s.versions) > 1 || s.State.Missing != ""
	if !usesShared {
		return s.String()
	}

	for i, current := range s.versions {
		earlier := slices.Clone(s.versions)
		for range maxEditsAtOnce {
			earlier[i].generation--
			if revisionOf(earlier) == revision {
				return current.kind + " " + current.name
			}
		}
	}
	return s.String() + " or one of its SharedSchedules"
}
