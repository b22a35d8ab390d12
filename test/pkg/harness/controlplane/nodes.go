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

package controlplane

import (
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
)

// NodeCredentials issues the credentials of a node's kubelet and kube-proxy.
func (cp *ControlPlane) NodeCredentials(name, address string) (nodes.Credentials, error) {
	kubeconfigFor := func(user string, groups ...string) ([]byte, error) {
		cfg, err := cp.ConfigFor(user, groups...)
		if err != nil {
			return nil, err
		}
		return cp.Kubeconfig(cfg)
	}
	credentials := nodes.Credentials{CA: cp.ca.Cert}
	var err error
	if credentials.Kubelet, err = kubeconfigFor("system:node:"+name, "system:nodes"); err != nil {
		return credentials, err
	}
	if credentials.Proxy, err = kubeconfigFor("system:kube-proxy"); err != nil {
		return credentials, err
	}
	credentials.Serving, err = cp.ca.Serving(name, address)
	return credentials, err
}
