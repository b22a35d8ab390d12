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

package providers

import (
	"context"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestCreateOmitsARejectedFileFromItsError(t *testing.T) {
	g := NewWithT(t)
	files := field.NewPath("spec", "files")
	file := map[string]string{"path": "/etc/token", "content": `"}: hunter2 <{`}
	c := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
			return apierrors.NewInvalid(kubeadmConfig, "worker", field.ErrorList{
				field.Invalid(files.Index(0), file, "only one of content or contentFrom may be specified"), field.Duplicate(files.Index(1), file),
			})
		},
	}).Build()

	err := Client{Client: c}.Create(t.Context(), &unstructured.Unstructured{})
	g.Expect(err).To(MatchError(HaveSuffix(
		"[spec.files[0]: Invalid value: only one of content or contentFrom may be specified, spec.files[1]: Duplicate value]")))
	g.Expect(apierrors.IsInvalid(err)).To(BeTrue())
	g.Expect(fmt.Sprint(err.(apierrors.APIStatus).Status().Details)).NotTo(ContainSubstring("hunter2"))
}

func TestOmitStructsKeepsTheFieldTheCauseAndSimpleValues(t *testing.T) {
	for value, want := range map[string]string{
		`v1beta1.File{Path:"/a", Content:"x: }\"", From:(*v1beta1.Source)(nil)}: conflict`: "a: Invalid value: conflict",
		`map[string]interface {}{"passwd":"x"}: conflict`:                                  "a: Invalid value: conflict",
		`[]string{"x", "y"}: conflict`:                                                     "a: Invalid value: conflict",
		`[{"passwd":"x"}]: must match [a-z]`:                                               "a: Invalid value: must match [a-z]",
		`{"content":"a message that was cut`:                                               "a: Invalid value",
		`"a {name}": must match [a-z]`:                                                     `a: Invalid value: "a {name}": must match [a-z]`,
		`-1: must be in [0, 9]`:                                                            "a: Invalid value: -1: must be in [0, 9]",
	} {
		NewWithT(t).Expect(omitStructs("a: Invalid value: " + value)).To(Equal(want))
	}
}
