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

// Package harness is the parent of the packages that run real clusters for tests and the demo. They need no
// container engine, external registry or prebuilt binaries.
//
// Fake clients have no admission, field ownership, broken watches or concurrent writers. The harness therefore
// builds the real components from the modules that hack/binaries pins, and runs them as local processes. Tests can
// inject faults at exact points and audit who wrote what.
//
// The main packages are:
//
//   - binaries builds and caches etcd, Kubernetes and Cluster API.
//   - process, workdir and ports provide processes, directories and ports that do not outlive the test.
//   - controlplane starts control planes, simulates API server outages and reads audit logs.
//   - nodes runs containerd, kubelet and kube-proxy in Linux namespaces. Nodes can reboot, crash or disconnect.
//   - versions watches objects without missing a version.
//   - crds installs CRDs.
//   - capi runs Cluster API's core manager with its webhooks.
//   - github serves releases to clusterctl in place of GitHub.
//   - prometheus runs Prometheus from the Debian package.
//   - nginx runs nginx from the Debian package in front of an API server.
//   - stops runs cleanup functions in reverse order.
//   - fault is a proxy that drops, delays or rejects selected API requests, and mutes watches.
//
// A suite starts like this:
//
//	management, err := controlplane.Start(ctx, controlplane.Options{
//		Name: "management", ControllerManager: true, Audit: true,
//	})
//	defer management.Stop()
//	core, err := capi.Start(ctx, management, capi.Options{})
//	defer core.Stop()
//	workload, err := controlplane.Start(ctx, controlplane.Options{Name: "workload", SharedEtcd: management})
//	defer workload.Stop()
//
// Canceling the context stops all components, so it must last for the whole suite.
//
// The first start builds binaries for several minutes and prints its progress. Set KUBEBUILDER_ASSETS to use
// existing etcd, kube-apiserver and kubectl binaries. Set ARTIFACTS to a directory to keep the logs of all
// processes.
package harness
