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

package simulated

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/backend"
)

const defaultHeartbeatInterval = 10 * time.Second

// settings holds the properties and the timing of a machine's Node.
type settings struct {
	uid        types.UID
	providerID string
	version    string
	taints     []corev1.Taint
	labels     map[string]string
	// survivor is true while the machine has no HostMachine. It then registers again if its Node is deleted.
	survivor bool

	joinAfter, readyAfter, heartbeatInterval time.Duration
}

// settingsOf reads the settings from a HostMachine and its bootstrap data. It fails if the bootstrap data is invalid.
func settingsOf(m *backend.Machine, data []byte) (*settings, error) {
	registration, err := m.Registration(data)
	if err != nil {
		return nil, err
	}
	s := &settings{
		uid:        m.UID,
		providerID: m.ProviderID,
		version:    m.Version,
		taints:     registration.Taints,
		labels:     registration.Labels,
	}
	return s.following(m), nil
}

// following returns a copy of s with the HostMachine's mutable fields updated.
func (s *settings) following(m *backend.Machine) *settings {
	next := *s
	next.uid = m.UID
	next.survivor = false
	next.joinAfter = duration(m.Spec.Simulated.JoinAfter, 0)
	next.readyAfter = duration(m.Spec.Simulated.ReadyAfter, 0)
	next.heartbeatInterval = duration(m.Spec.Simulated.HeartbeatInterval, 0)
	if next.heartbeatInterval == 0 {
		next.heartbeatInterval = defaultHeartbeatInterval
	}
	return &next
}

// surviving returns the settings of a machine that outlives its HostMachine.
func (s *settings) surviving(how infrav1.Survival) *settings {
	next := *s
	next.survivor = true
	next.heartbeatInterval = time.Second // Only a failed heartbeat shows that the Node was deleted, so send them often.
	if how == infrav1.SurvivesWithoutProviderID {
		next.providerID = ""
	}
	return &next
}

func duration(d *metav1.Duration, otherwise time.Duration) time.Duration {
	if d == nil {
		return otherwise
	}
	return d.Duration
}

func addresses(node string) []clusterv1.MachineAddress {
	return []clusterv1.MachineAddress{{Type: clusterv1.MachineHostName, Address: node}}
}
