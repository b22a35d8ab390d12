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

package v1alpha1_test

import (
	"encoding/json"
	"os"
	"testing"

	jsonpatch "github.com/evanphx/json-patch/v5"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
)

// TestReleasedObjectsRoundTripWithoutLoss checks that objects stored by each release are decoded and re-encoded without loss.
func TestReleasedObjectsRoundTripWithoutLoss(t *testing.T) {
	for file, of := range map[string]struct {
		o          client.Object
		finalizers []string
	}{
		"v0.1.0/scheduledmachine":   {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.0/shutting-down":      {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.0/aetheraddon":        {&v1alpha1.AetherAddon{}, []string{v1alpha1.AetherAddonFinalizer}},
		"v0.1.0/aetherinstallation": {&v1alpha1.AetherInstallation{}, []string{v1alpha1.AetherInstallationFinalizer}},

		"v0.1.1/scheduledmachine":   {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.1/shutting-down":      {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.1/aetheraddon":        {&v1alpha1.AetherAddon{}, []string{v1alpha1.AetherAddonFinalizer}},
		"v0.1.1/aetherinstallation": {&v1alpha1.AetherInstallation{}, []string{v1alpha1.AetherInstallationFinalizer}},
		"v0.1.1/sharedschedule":     {&v1alpha1.SharedSchedule{}, nil},
		"v0.1.1/holidays":           {&v1alpha1.SharedSchedule{}, nil},
		"v0.1.1/override":           {&v1alpha1.ScheduleOverride{}, nil},
		"v0.1.1/shared-override":    {&v1alpha1.ScheduleOverride{}, nil},

		"v0.1.2/scheduledmachine":         {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.2/hibernated-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.2/closing-scheduledpool":    {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.2/nodegate":                 {&v1alpha1.NodeGate{}, []string{v1alpha1.NodeGateFinalizer}},

		"v0.1.3/scheduledmachine":       {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.3/settling-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.3/notified-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.3/draining-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.3/draining-override":      {&v1alpha1.ScheduleOverride{}, nil},
		"v0.1.3/nodegate":               {&v1alpha1.NodeGate{}, []string{v1alpha1.NodeGateFinalizer}},

		"v0.1.4/scheduledmachine":       {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.4/running-booking":        {&v1alpha1.Booking{}, nil},
		"v0.1.4/upcoming-booking":       {&v1alpha1.Booking{}, nil},
		"v0.1.4/booked-scheduledpool":   {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.4/closing-scheduledpool":  {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.4/notified-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.4/draining-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.4/draining-override":      {&v1alpha1.ScheduleOverride{}, nil},
		"v0.1.4/nodegate":               {&v1alpha1.NodeGate{}, []string{v1alpha1.NodeGateFinalizer}},

		"v0.1.5/scheduledmachine":     {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.5/sharedschedule":       {&v1alpha1.SharedSchedule{}, nil},
		"v0.1.5/booking":              {&v1alpha1.Booking{}, nil},
		"v0.1.5/asleep-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.5/awake-scheduledpool":  {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.5/nodegate":             {&v1alpha1.NodeGate{}, []string{v1alpha1.NodeGateFinalizer}},

		"v0.1.6/failed-scheduledmachine":               {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.6/draining-scheduledmachine":             {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.6/paused-scheduledmachine":               {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.6/uninstalling-scheduledmachine":         {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.6/failed-scheduledpool":                  {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.6/paused-scheduledpool":                  {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.6/uninstalling-hibernated-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.6/uninstalling-office-scheduledpool":     {&v1alpha1.ScheduledPool{}, nil},

		"v0.1.7/timed-out-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.7/contested-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.7/hostless-scheduledmachine":  {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.7/timed-out-scheduledpool":    {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.7/missed-booking":             {&v1alpha1.Booking{}, nil},

		"v0.1.8/running-scheduledmachine":  {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.8/sleeping-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.8/timed-out-scheduledpool":   {&v1alpha1.ScheduledPool{}, nil},

		"v0.1.9/running-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},

		"v0.1.10/running-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.10/held-scheduledmachine":    {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},

		"v0.1.16/held-scheduledmachine":  {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.16/draining-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},

		"v0.1.17/stopped-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.17/stopped-scheduleoverride": {&v1alpha1.ScheduleOverride{}, nil},
		"v0.1.17/draining-scheduledpool":   {&v1alpha1.ScheduledPool{}, nil},

		"v0.1.18/failing-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"v0.1.18/ending-scheduleoverride":  {&v1alpha1.ScheduleOverride{}, nil},
		"v0.1.18/draining-scheduledpool":   {&v1alpha1.ScheduledPool{}, nil},
		"v0.1.18/timed-out-scheduledpool":  {&v1alpha1.ScheduledPool{}, nil},
	} {
		t.Run(file, func(t *testing.T) {
			const impact = "an upgrade or rollback would lose part of this object"
			g := NewWithT(t)
			data, err := os.ReadFile("../../hack/compatibility/released/stored/" + file + ".yaml")
			g.Expect(err).NotTo(HaveOccurred())
			stored, err := yaml.YAMLToJSON(data)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(yaml.UnmarshalStrict(stored, of.o)).To(Succeed(), impact)
			written, err := json.Marshal(of.o)
			g.Expect(err).NotTo(HaveOccurred())
			after, err := jsonpatch.MergePatch(stored, written)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(jsonpatch.CreateMergePatch(stored, after)).To(MatchJSON(`{}`), impact)
			g.Expect(of.o.GetFinalizers()).To(ConsistOf(of.finalizers), "deleting this object after an upgrade or rollback would never finish")
		})
	}
}
