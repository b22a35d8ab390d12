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

package preview

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/followed"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/preview"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/pool/templates"
)

// fromPool is what the pool in templatesFrom adds to a preview.
type fromPool struct {
	templates.Supplied
	// copiedText is a sentence about the labels and taints that a new Node gets from the pool, or empty.
	copiedText string
	notes      []string
}

// readPool returns the values that the pool supplies, and the warnings about that pool. The Cluster may be nil.
func (r *previewRun) readPool(ctx context.Context, sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster) (p fromPool, err error) {
	if sm.Spec.TemplatesFrom == nil {
		return p, nil
	}
	if sentence, isWarning := templates.Describe(sm.Spec); isWarning {
		p.notes = append(p.notes, sentence)
	}
	var md *clusterv1.MachineDeployment
	err = r.read(func() (err error) {
		md, err = followed.ReadPool(ctx, r.management, sm)
		return err
	})
	comesWithCluster := md == nil && cluster == nil // Another note reports the missing Cluster.
	if err != nil || comesWithCluster {
		return p, err
	}
	p.Supplied = templates.Resolve(sm, md)
	if p.Problem != nil {
		p.notes = append(p.notes, p.Problem.Message+". Until then, no Machine is created.")
		return p, nil
	}
	copied, lacking := followed.Compare(sm, md, cluster)
	p.copiedText = copied
	p.notes = append(p.notes, lacking...)
	return p, nil
}

// addTo marks the values that come from the pool, and adds the warnings.
func (p fromPool) addTo(result *preview.Preview) {
	result.Notes = append(result.Notes, p.notes...)
	for i, isSupplied := range []bool{p.Infrastructure != nil, p.Bootstrap != nil, p.Version != ""} { // This is the order of creation.
		if isSupplied {
			result.Creates[i].Detail += " (MachineDeployment " + p.Pool + ")"
		}
	}
	if p.copiedText != "" {
		result.Taints = append(result.Taints, explain.Taint{Text: p.copiedText})
	}
}
