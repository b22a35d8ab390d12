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

package taints

import "strings"

// ReservedKey reports whether a taint key is reserved for Kubernetes, Cluster API, Aether or this provider.
// Users cannot declare such taints, and [For] never changes them, except to remove this provider's own
// startup and shutdown taints. Only the prefix before the slash is checked, so a key without a prefix is
// never reserved.
func ReservedKey(key string) bool { return reservedOwner(key) != "" }

// reservedOwner returns the component for which a taint key is reserved, or "" if users may declare the key.
func reservedOwner(key string) Owner {
	prefix, _, found := strings.Cut(key, "/")
	if !found {
		return ""
	}
	if IsNotice(key) { // The keys of shutdownNotice use the cluster autoscaler's subdomain of kubernetes.io.
		return Ours
	}

	switch prefix {
	case "5spot.finos.org":
		return Ours
	case "aether.io":
		return Aether
	case "node.cluster.x-k8s.io":
		return ClusterAPI
	case "kubernetes.io", "k8s.io":
		return System
	}

	// Kubernetes reserves these two domains with all their subdomains:
	// https://kubernetes.io/docs/reference/labels-annotations-taints/
	if strings.HasSuffix(prefix, ".kubernetes.io") || strings.HasSuffix(prefix, ".k8s.io") {
		return System
	}
	return ""
}
