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

package shutdown

import (
	"k8s.io/apimachinery/pkg/labels"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
)

// Lists lets the idle checks of all Nodes share one list of MachineDrainRules and one list of Namespaces in each
// poll interval. The zero value is ready to use.
type Lists struct {
	rules      memo.Reads[string, drainRules]
	namespaces memo.Reads[string, map[string]labels.Set]
}
