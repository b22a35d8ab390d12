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

package capi

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// maxKubeletSkew is the number of minor versions by which a kubelet may be older than the API server:
// https://kubernetes.io/releases/version-skew-policy/#kubelet
const maxKubeletSkew = 3

// SkewRule is a rule about the versions of a new Machine and its control plane.
type SkewRule struct {
	// Check is the preflight check with which a MachineSet enforces the rule.
	Check clusterv1.MachineSetPreflightCheck
	// Text states the rule in a message.
	Text string
}

// ViolatedSkewRules returns the rules of Kubernetes and kubeadm that a new Machine would violate. bootstrap is the
// kind of its bootstrap object or template. The result is empty if either version is unknown.
func ViolatedSkewRules(machineVersion, controlPlaneVersion string, bootstrap schema.GroupKind) []SkewRule {
	kubelet, _ := version.ParseGeneric(machineVersion)
	server, _ := version.ParseGeneric(controlPlaneVersion)
	if kubelet == nil || server == nil {
		return nil
	}

	const kubernetes = clusterv1.MachineSetPreflightCheckKubernetesVersionSkew
	var rules []SkewRule
	switch {
	case kubelet.Major() != server.Major():
		rules = append(rules, SkewRule{kubernetes, "the major versions must be equal"})
	case kubelet.Minor() > server.Minor():
		rules = append(rules, SkewRule{kubernetes, "a kubelet must not be newer than the API server"})
	case kubelet.Minor()+maxKubeletSkew < server.Minor():
		rules = append(rules, SkewRule{kubernetes, fmt.Sprintf("a kubelet can be at most %d minor versions older than the API server", maxKubeletSkew)})
	}

	if isKubeadm(bootstrap) && kubelet.Minor() != server.Minor() {
		rules = append(rules, SkewRule{clusterv1.MachineSetPreflightCheckKubeadmVersionSkew, "kubeadm can only join a control plane of the same minor version"})
	}
	return rules
}

func isKubeadm(bootstrap schema.GroupKind) bool {
	return bootstrap.Group == "bootstrap.cluster.x-k8s.io" && (bootstrap.Kind == "KubeadmConfig" || bootstrap.Kind == "KubeadmConfigTemplate")
}

// SkippedChecks returns the preflight checks in the annotation of a pool, or else in the annotation of its bootstrap
// template. readTemplate may return nil.
func SkippedChecks(list string, readTemplate func() map[string]any) (names []string) {
	if list == "" {
		list, _, _ = unstructured.NestedString(readTemplate(), "metadata", "annotations", clusterv1.MachineSetSkipPreflightChecksAnnotation)
	}
	if list == "" {
		return nil
	}
	for name := range strings.SplitSeq(list, ",") {
		names = append(names, strings.TrimSpace(name))
	}
	return names
}

// WithoutSkipped removes the rules whose checks are skipped.
func WithoutSkipped(rules []SkewRule, skipped []string) []SkewRule {
	return slices.DeleteFunc(rules, func(rule SkewRule) bool {
		return slices.Contains(skipped, string(rule.Check)) || slices.Contains(skipped, string(clusterv1.MachineSetPreflightCheckAll))
	})
}

// UpgradeSequence returns the names of the MachineDeployments in a topology that Cluster API upgrades without user
// action. A hold also applies to all later pools.
func UpgradeSequence(cluster *clusterv1.Cluster) (names []string) {
	for _, entry := range cluster.Spec.Topology.Workers.MachineDeployments {
		if _, held := entry.Metadata.Annotations[clusterv1.ClusterTopologyHoldUpgradeSequenceAnnotation]; held {
			break
		}
		if _, deferred := entry.Metadata.Annotations[clusterv1.ClusterTopologyDeferUpgradeAnnotation]; !deferred {
			names = append(names, entry.Name)
		}
	}
	return names
}
