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
	"encoding/json"
)

// unchainMultusDelegate removes aether-cni from the default network that a Multus plugin embeds as its
// first delegate. Multus copies that network from the primary CNI's file, which may already include
// aether-cni. If aether-cni were in both the embedded network and the outer plugin list, it would run
// twice for every Pod.
func unchainMultusDelegate(data []byte, list plugins) []byte {
	for i, entry := range list.entries {
		var multus struct{ Delegates []json.RawMessage }
		if list.types[i] != "multus" || json.Unmarshal(entry, &multus) != nil || len(multus.Delegates) == 0 {
			continue
		}
		// If aether-cni is the only plugin of the embedded network, keep it, because an empty plugin list is
		// invalid.
		if unchained, err := Unchain(multus.Delegates[0]); err == nil {
			data = bytes.Replace(data, multus.Delegates[0], unchained, 1)
		}
	}
	return data
}
