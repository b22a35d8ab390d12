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

package overview

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/5spot/cluster-api-addon-provider-5spot/config"
)

func TestCheckManagerReportsAMissingOrExpiredLeaseIfItMayReadIt(t *testing.T) {
	now := time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)
	lease := func(namespace string, age time.Duration) client.Object {
		return &coordinationv1.Lease{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: leaseKey.Name},
			Spec:       coordinationv1.LeaseSpec{RenewTime: new(metav1.NewMicroTime(now.Add(-age))), LeaseDurationSeconds: new(int32(15))},
		}
	}
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: config.Namespace, Name: config.NamePrefix + "controller-manager"}}
	deployment.Spec.Template.Spec.Containers = []corev1.Container{{Args: []string{"--leader-elect"}}}
	deployment.Status.ObservedGeneration = 1
	forbidden := apierrors.NewForbidden(schema.GroupResource{}, "", nil)
	mayGet := interceptor.Funcs{List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
		return forbidden
	}}
	mayNotRead := mayGet
	mayNotRead.Get = func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
		return forbidden
	}

	for name, row := range map[string]struct {
		object      client.Object
		permissions interceptor.Funcs
		want        string
	}{
		"a running manager":                 {lease(config.Namespace, 2*time.Second), interceptor.Funcs{}, "^$"},
		"a manager that is restarting":      {lease(config.Namespace, time.Minute), interceptor.Funcs{}, "^$"},
		"a stopped one in any namespace":    {lease("other", 5*time.Minute), interceptor.Funcs{}, "Lease other/.* was last renewed at Mon 2026-12-21 11:55"},
		"a user who may only get the Lease": {lease(config.Namespace, 5*time.Minute), mayGet, "was last renewed"},
		"a user who may not read it":        {lease(config.Namespace, 5*time.Minute), mayNotRead, "^$"},
		"a manager that never started":      {deployment, interceptor.Funcs{}, "Lease .* does not exist"},
		"an embedding program":              {&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "unrelated"}}, interceptor.Funcs{}, "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			byName := func(o client.Object) []string { return []string{o.GetName()} }
			c := fake.NewClientBuilder().WithObjects(row.object).WithIndex(&coordinationv1.Lease{}, "metadata.name", byName).WithInterceptorFuncs(row.permissions).Build()
			r := &Report{At: now, Healthy: true}
			r.CheckManager(ReadManager(t.Context(), c))
			g.Expect(r.Manager).To(MatchRegexp(row.want))
			g.Expect(r.Healthy).To(Equal(row.want == "^$"))
			g.Expect(len(r.Attention()) == 0).To(Equal(r.Healthy))
		})
	}
}
