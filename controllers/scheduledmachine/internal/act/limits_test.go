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

package act

import (
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/internal/throttle"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/decide"
	. "github.com/5spot/cluster-api-addon-provider-5spot/controllers/scheduledmachine/internal/testdata/snapshots"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

func TestPostponedRetryReportsItsLastError(t *testing.T) {
	g := NewWithT(t)
	retry := postpone(NewSnapshot(schedule.On), decide.Step{Action: decide.Create}, &throttle.Postponement{HangingFor: time.Second, LastErr: errors.New("timeout")})
	g.Expect(retry.Problem).To(Equal(status.NewProblem(v1alpha1.CreateFailedReason, "timeout")))
	g.Expect(retry.RequeueAt).To(BeTemporally(">", Noon))
}
