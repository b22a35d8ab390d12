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
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/timeouts"
)

// HostWebhook returns the configuration of a validating webhook named NAME.example.com. The API server calls it at the
// given address when a HostMachine with the given labels is created.
func HostWebhook(name string, address net.Addr, labels map[string]string) *admissionregistrationv1.ValidatingWebhookConfiguration {
	return &admissionregistrationv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: name + "-" + Namespace},
		Webhooks: []admissionregistrationv1.ValidatingWebhook{{
			Name: name + ".example.com", AdmissionReviewVersions: []string{"v1"}, SideEffects: ptr.To(admissionregistrationv1.SideEffectClassNone),
			ClientConfig:   admissionregistrationv1.WebhookClientConfig{URL: ptr.To("https://" + address.String())},
			ObjectSelector: &metav1.LabelSelector{MatchLabels: labels},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
				Rule:       admissionregistrationv1.Rule{APIGroups: []string{infrav1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"hostmachines"}},
			}},
		}},
	}
}

// StartHangingWebhook makes the creation of HostMachines with the labels hang until the API server gives up after
// 10 seconds. stop removes the webhook and is idempotent.
func (e *Environment) StartHangingWebhook(ctx context.Context, labels map[string]string) (stop func() error, err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0") // Nothing calls Accept, so requests hang.
	if err != nil {
		return nil, err
	}
	webhook := HostWebhook("hanging", listener.Addr(), labels)
	if err := e.Client.Create(ctx, webhook); err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	stop = sync.OnceValue(func() error { return errors.Join(e.Client.Delete(ctx, webhook), listener.Close()) })
	if err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, timeouts.Suite, true, func(ctx context.Context) (bool, error) {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		err := e.Client.Create(ctx, &infrav1.HostMachine{ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: "probe", Labels: labels}}, client.DryRunAll)
		return errors.Is(err, context.DeadlineExceeded), nil
	}); err != nil {
		return nil, errors.Join(fmt.Errorf("waiting for the API server to call the webhook: %w", err), stop())
	}
	return stop, nil
}
