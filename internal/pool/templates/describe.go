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

package templates

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// Describe returns a sentence about what the pool in templatesFrom supplies. It is a warning if that includes no template.
func Describe(spec v1alpha1.ScheduledMachineSpec) (sentence string, isWarning bool) {
	isSet := map[string]bool{
		"spec.bootstrapRef": spec.BootstrapRef != nil, "spec.bootstrapSpec": spec.BootstrapSpec != nil,
		"spec.infrastructureRef": spec.InfrastructureRef != nil, "spec.infrastructureSpec": spec.InfrastructureSpec != nil,
		"spec.version": spec.Version != "", "spec.failureDomain": spec.FailureDomain != "",
	}

	maps.DeleteFunc(isSet, func(_ string, set bool) bool { return !set })
	own := strings.Join(slices.Sorted(maps.Keys(isSet)), ", ")
	hasBootstrap := spec.BootstrapRef != nil || spec.BootstrapSpec != nil
	hasInfrastructure := spec.InfrastructureRef != nil || spec.InfrastructureSpec != nil
	name := spec.TemplatesFrom.MachineDeployment
	switch {
	case hasBootstrap && hasInfrastructure:
		return fmt.Sprintf("MachineDeployment %s supplies no template, because the spec has its own. To follow that pool, remove %s.", name, own), true
	case own != "":
		return fmt.Sprintf("Each new Machine follows MachineDeployment %s (spec.templatesFrom), except for %s.", name, own), false
	}
	return fmt.Sprintf("Each new Machine follows MachineDeployment %s (spec.templatesFrom).", name), false
}
