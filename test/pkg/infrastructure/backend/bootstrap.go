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

package backend

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	hostbootstrapv1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/bootstrap/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/cloudinit"
)

// Registration holds the settings that a Node registers with.
type Registration struct {
	Taints []corev1.Taint
	Labels map[string]string
}

// Registration parses the Node's settings from the bootstrap data of a HostConfig or a KubeadmConfig.
func (m *Machine) Registration(data []byte) (Registration, error) {
	if !cloudinit.Is(data) {
		return parseHostConfig(data)
	}
	config, err := m.CloudConfig(data)
	if err != nil {
		return Registration{}, err
	}
	return parseJoinConfiguration(config)
}

// CloudConfig parses bootstrap data in the cloud-config format, with this machine's variables.
func (m *Machine) CloudConfig(data []byte) (*cloudinit.Config, error) {
	return cloudinit.Parse(data, map[string]string{
		"ds.meta_data.local_hostname": m.NodeName(),
		"ds.meta_data.instance_id":    string(m.UID),
	})
}

func parseHostConfig(data []byte) (Registration, error) {
	var config hostbootstrapv1.HostConfigSpec
	if err := yaml.UnmarshalStrict(data, &config); err != nil {
		return Registration{}, fmt.Errorf("the bootstrap data is neither that of a HostConfig nor that of a KubeadmConfig; use one in the Machine's spec.bootstrap.configRef: %w", err)
	}
	r := Registration{Labels: config.NodeLabels}
	for _, taint := range config.NodeTaints {
		r.Taints = append(r.Taints, corev1.Taint{Key: taint.Key, Value: taint.Value, Effect: taint.Effect})
	}
	return r, nil
}

// joinFile is where the kubeadm bootstrap provider writes the JoinConfiguration.
const joinFile = "/run/kubeadm/kubeadm-join-config.yaml"

// parseJoinConfiguration returns the Node's settings from kubeadm's JoinConfiguration.
func parseJoinConfiguration(config *cloudinit.Config) (Registration, error) {
	file := config.File(joinFile)
	if file == nil {
		return Registration{}, fmt.Errorf("the bootstrap data is a cloud-config without %s: it does not come from a KubeadmConfig", joinFile)
	}
	var join struct {
		NodeRegistration struct {
			Taints           []corev1.Taint `json:"taints"`
			KubeletExtraArgs []struct {
				Name  string `json:"name"`
				Value string `json:"value"`
			} `json:"kubeletExtraArgs"`
		} `json:"nodeRegistration"`
	}
	if err := yaml.Unmarshal([]byte(file.Content), &join); err != nil {
		return Registration{}, fmt.Errorf("reading %s of the bootstrap data: %w", joinFile, err)
	}
	r := Registration{Taints: join.NodeRegistration.Taints}
	for _, arg := range join.NodeRegistration.KubeletExtraArgs {
		if arg.Name != "node-labels" {
			continue
		}
		r.Labels = map[string]string{}
		for pair := range strings.SplitSeq(arg.Value, ",") {
			key, value, _ := strings.Cut(pair, "=")
			r.Labels[key] = value
		}
	}
	return r, nil
}
