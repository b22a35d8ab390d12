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

package environment

import (
	"errors"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/exp/extension"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/ports"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/stops"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// ExtensionHost is the DNS name at which Cluster API calls the runtime extension of an installed manager.
const ExtensionHost = config.NamePrefix + "webhook-service." + config.Namespace + ".svc"

// WithRuntimeExtension is an option for AddClass that adds this provider's runtime extension to a ClusterClass. It
// needs a running manager with the RuntimeExtension feature gate, and Cluster API's RuntimeSDK feature gate.
func WithRuntimeExtension(class *clusterv1.ClusterClass) {
	class.Spec.Patches = append(class.Spec.Patches, clusterv1.ClusterClassPatch{
		Name: extension.Name,
		External: &clusterv1.ExternalPatchDefinition{
			DiscoverVariablesExtension: "discover-variables." + extension.Name,
			GeneratePatchesExtension:   "generate-patches." + extension.Name,
			ValidateTopologyExtension:  "validate-topology." + extension.Name,
		},
	})
}

// ExtensionOptions returns options that serve an in-process manager's runtime extension on a local port instead of
// behind a Service. release frees the port and deletes the certificates.
func ExtensionOptions() (o extension.Options, release func() error, err error) {
	var claimed stops.Stack
	defer func() {
		if err != nil {
			err = errors.Join(err, claimed.Stop())
		}
	}()
	port, err := ports.Reserve()
	if err != nil {
		return o, nil, err
	}
	claimed.Push(func() error { return ports.Release(port) })
	work, err := workdir.New("extension")
	if err != nil {
		return o, nil, err
	}
	claimed.Push(work.Close)
	ca, err := pki.NewCA("extension")
	if err != nil {
		return o, nil, err
	}
	pair, err := ca.Serving(ExtensionHost)
	if err != nil {
		return o, nil, err
	}
	for name, data := range map[string][]byte{"tls.crt": pair.Cert, "tls.key": pair.Key, "ca.crt": ca.Cert} {
		if _, err := work.WriteFile(name, data); err != nil {
			return o, nil, err
		}
	}
	return extension.Options{
		Port: port.Number(), CertDir: work.Path(),
		ClientConfig: runtimev1.ClientConfig{URL: "https://" + port.Address()},
	}, claimed.Stop, nil
}
