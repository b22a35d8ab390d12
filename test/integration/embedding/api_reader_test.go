//go:build extended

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

package embedding_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
)

// readMark is the annotation of a ScheduledMachine that a markingReader has read.
const readMark = "example.com/read"

type markingReader struct {
	client.Reader
	writer client.Writer
}

func (r markingReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	_, isScheduledMachine := o.(*v1alpha1.ScheduledMachine)
	if isScheduledMachine {
		sm := &v1alpha1.ScheduledMachine{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
		err := r.writer.Patch(ctx, sm, client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"annotations": {"`+readMark+`": ""}}}`)))
		if err != nil {
			return err
		}
	}
	return r.Reader.Get(ctx, key, o, options...)
}

type managerWithOwnReader struct{ ctrl.Manager }

func (m managerWithOwnReader) GetAPIReader() client.Reader {
	return markingReader{Reader: m.Manager.GetAPIReader(), writer: m.GetClient()}
}

func runWithOwnReader(ctx context.Context, cfg *rest.Config) error {
	options := controllers.ManagerOptions("mine", "", 10*time.Minute)
	options.Metrics.BindAddress = "0"
	mgr, err := ctrl.NewManager(cfg, options)
	if err != nil {
		return err
	}
	if err := controllers.Setup(ctx, managerWithOwnReader{mgr}, controllers.Options{Name: "mine"}); err != nil {
		return err
	}
	return mgr.Start(ctx)
}

var _ = It("The read before a deletion uses the API reader of the program's manager", func() {
	startProgram("own-reader")
	sm := expectTaintedMachine("own-reader")
	expectations.Edit(ctx, env.Client, sm, func(sm *v1alpha1.ScheduledMachine) {
		delete(sm.Annotations, readMark)
		sm.Spec.Schedule = environment.NeverOpen()
	})
	expectations.WaitForPhase(ctx, env.Client, sm, v1alpha1.PhaseInactive)
	Expect(expectations.Get(ctx, env.Client, sm)(Default).Annotations).To(HaveKey(readMark))
	expectations.Delete(ctx, env.Client, sm)
})
