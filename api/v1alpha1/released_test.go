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
		"scheduledmachine":   {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"shutting-down":      {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"aetheraddon":        {&v1alpha1.AetherAddon{}, []string{v1alpha1.AetherAddonFinalizer}},
		"aetherinstallation": {&v1alpha1.AetherInstallation{}, []string{v1alpha1.AetherInstallationFinalizer}},

		"38af5ea/scheduledmachine":   {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"38af5ea/shutting-down":      {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"38af5ea/aetheraddon":        {&v1alpha1.AetherAddon{}, []string{v1alpha1.AetherAddonFinalizer}},
		"38af5ea/aetherinstallation": {&v1alpha1.AetherInstallation{}, []string{v1alpha1.AetherInstallationFinalizer}},
		"38af5ea/sharedschedule":     {&v1alpha1.SharedSchedule{}, nil},
		"38af5ea/holidays":           {&v1alpha1.SharedSchedule{}, nil},
		"38af5ea/override":           {&v1alpha1.ScheduleOverride{}, nil},
		"38af5ea/shared-override":    {&v1alpha1.ScheduleOverride{}, nil},

		"c888d9c1/scheduledmachine":         {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"c888d9c1/hibernated-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"c888d9c1/closing-scheduledpool":    {&v1alpha1.ScheduledPool{}, nil},
		"c888d9c1/nodegate":                 {&v1alpha1.NodeGate{}, []string{v1alpha1.NodeGateFinalizer}},

		"03a4bd5a/scheduledmachine":       {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"03a4bd5a/settling-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"03a4bd5a/notified-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"03a4bd5a/draining-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"03a4bd5a/draining-override":      {&v1alpha1.ScheduleOverride{}, nil},
		"03a4bd5a/nodegate":               {&v1alpha1.NodeGate{}, []string{v1alpha1.NodeGateFinalizer}},

		"85369df7/scheduledmachine":       {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"85369df7/running-booking":        {&v1alpha1.Booking{}, nil},
		"85369df7/upcoming-booking":       {&v1alpha1.Booking{}, nil},
		"85369df7/booked-scheduledpool":   {&v1alpha1.ScheduledPool{}, nil},
		"85369df7/closing-scheduledpool":  {&v1alpha1.ScheduledPool{}, nil},
		"85369df7/notified-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"85369df7/draining-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"85369df7/draining-override":      {&v1alpha1.ScheduleOverride{}, nil},
		"85369df7/nodegate":               {&v1alpha1.NodeGate{}, []string{v1alpha1.NodeGateFinalizer}},

		"eba5bfe3/scheduledmachine":     {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"eba5bfe3/sharedschedule":       {&v1alpha1.SharedSchedule{}, nil},
		"eba5bfe3/booking":              {&v1alpha1.Booking{}, nil},
		"eba5bfe3/asleep-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"eba5bfe3/awake-scheduledpool":  {&v1alpha1.ScheduledPool{}, nil},
		"eba5bfe3/nodegate":             {&v1alpha1.NodeGate{}, []string{v1alpha1.NodeGateFinalizer}},

		"73c5b825/failed-scheduledmachine":               {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"73c5b825/draining-scheduledmachine":             {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"73c5b825/paused-scheduledmachine":               {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"73c5b825/uninstalling-scheduledmachine":         {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"73c5b825/failed-scheduledpool":                  {&v1alpha1.ScheduledPool{}, nil},
		"73c5b825/paused-scheduledpool":                  {&v1alpha1.ScheduledPool{}, nil},
		"73c5b825/uninstalling-hibernated-scheduledpool": {&v1alpha1.ScheduledPool{}, nil},
		"73c5b825/uninstalling-office-scheduledpool":     {&v1alpha1.ScheduledPool{}, nil},

		"3b89ce01/timed-out-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"3b89ce01/contested-scheduledmachine": {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"3b89ce01/hostless-scheduledmachine":  {&v1alpha1.ScheduledMachine{}, []string{v1alpha1.ScheduledMachineFinalizer}},
		"3b89ce01/timed-out-scheduledpool":    {&v1alpha1.ScheduledPool{}, nil},
		"3b89ce01/missed-booking":             {&v1alpha1.Booking{}, nil},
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
