//go:build integration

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

package kubectl_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	infrav1 "github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/infrastructure/api/infrastructure/v1beta2"
)

// logInWithRole returns the kubeconfig of a user who has only a copy of the Role, which gets the user's name.
func logInWithRole(user string, role *rbacv1.Role) string {
	GinkgoHelper()
	expectations.Create(ctx, env.Client, &rbacv1.Role{ObjectMeta: named(user), Rules: role.Rules})
	expectations.Create(ctx, env.Client, &rbacv1.RoleBinding{ObjectMeta: named(user),
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: user},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: user}}})
	cfg, err := env.Management.ConfigFor(user)
	Expect(err).NotTo(HaveOccurred())
	kubeconfig := logIn(user, cfg)

	// Wait until the RBAC authorizer has seen the new Role.
	Eventually(kubectl).WithArguments(kubeconfig, "auth", "can-i", "--list").Should(ContainSubstring(v1alpha1.GroupVersion.Group))
	return kubeconfig
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: environment.Namespace, Name: name}
}

// addEvent creates an Event about an object.
func addEvent(o client.Object, message string) {
	GinkgoHelper()
	kind, err := env.Client.GroupVersionKindFor(o)
	Expect(err).NotTo(HaveOccurred())
	expectations.Create(ctx, env.Client, &corev1.Event{
		ObjectMeta: named(string(o.GetUID())), Message: message,
		InvolvedObject: corev1.ObjectReference{Kind: kind.Kind, Namespace: o.GetNamespace(), Name: o.GetName(), UID: o.GetUID()},
	})
}

// withoutKubeconfigError removes the lines that report the Cluster's kubeconfig Secret, which no team may read.
func withoutKubeconfigError(out string) string {
	return regexp.MustCompile(`.*secrets "`+cluster+`-kubeconfig" is forbidden.*`).ReplaceAllString(out, "")
}

var _ = It("Each example Role for teams can run the commands that find the cause of a problem", func() {
	const name, event = "teams", "An Event for the team"
	DeferCleanup(func() { // Other specs count the Nodes and schedules of the Cluster.
		Eventually(kubectl).WithArguments(management, "get", "machines,md,sp,bookings", "-o", "name").ShouldNot(ContainSubstring("/" + name))
	})
	Expect(env.AddMachineTemplates(ctx, name, infrav1.HostMachineSpec{})).To(Succeed())
	md := expectations.Create(ctx, env.Client, environment.MachineDeployment(cluster, name, name, 0))
	hours := expectations.Create(ctx, env.Client, &v1alpha1.SharedSchedule{ObjectMeta: named("team-a-hours"), Spec: environment.AlwaysOpen()})
	sp := expectations.Create(ctx, env.Client, environment.ScheduledPool(cluster, name, func(sp *v1alpha1.ScheduledPool) {
		sp.Spec.Schedule = v1alpha1.Schedule{Ref: &v1alpha1.ScheduleReference{Name: hours.Name}}
		sp.Spec.Inside.Replicas = new(int32(1))
	}))
	sm := create(cluster, name, v1alpha1.ReadyCondition, "True/Ready")
	tomorrow := time.Now().Add(24 * time.Hour)
	booking := expectations.Create(ctx, env.Client, environment.Booking(cluster, name, tomorrow, tomorrow.Add(time.Hour)))
	override := expectations.Create(ctx, env.Client, environment.Override(sm, v1alpha1.OverrideStarted, tomorrow))
	for _, o := range []client.Object{sp, sm, booking, override} {
		addEvent(o, event)
	}

	Eventually(expectations.Condition(ctx, env.Client, sp, v1alpha1.ReadyCondition)).Should(Equal("True/AtDesiredSize"))
	poolMachine := mustKubectl("get", "machines", "-l", "cluster.x-k8s.io/deployment-name="+md.Name, "-o", "jsonpath={.items[0].metadata.name}")

	isComplete := WithTransform(withoutKubeconfigError, Not(MatchRegexp(`(?i)may not|forbidden`)))
	troubleshoot := func(own string) map[string]OmegaMatcher {
		return map[string]OmegaMatcher{
			"5spot status": isComplete,
			"5spot status --exit-code sm/teams md/teams": isComplete,
			"5spot explain cluster/" + cluster:           isComplete,
			"5spot explain md/teams":                     isComplete,
			"5spot explain sp/teams":                     isComplete,
			"5spot explain sm/teams":                     isComplete,
			"5spot explain booking/teams":                isComplete,
			"5spot explain " + poolMachine:               isComplete,
			"get machinedeployment teams":                isComplete,
			"describe " + own:                            ContainSubstring(event), // It omits the Events without an error if it may not list them.
		}
	}
	commands := map[string]map[string]OmegaMatcher{
		"booking.yaml":           troubleshoot("booking/teams"),
		"overrides.yaml":         troubleshoot("scheduleoverride/" + override.Name),
		"scheduledmachines.yaml": troubleshoot("sm/teams"),
		"scheduledpools.yaml":    troubleshoot("sp/teams"),
		"team-hours.yaml": { // This team may not list the objects that use its SharedSchedule.
			"5spot preview sharedschedule/team-a-hours": ContainSubstring("team-a-hours"),
			"5spot explain sharedschedule/team-a-hours": ContainSubstring("SharedSchedule team-a-hours is active"),
		},
	}

	root, err := binaries.Repository()
	Expect(err).NotTo(HaveOccurred())
	files, err := os.ReadDir(filepath.Join(root, "examples", "roles"))
	Expect(err).NotTo(HaveOccurred())
	for _, file := range files {
		role := expectations.ExampleRole(file.Name())
		if role.Kind == "ClusterRole" { // It is for the manager.
			continue
		}

		By("using " + file.Name())
		Expect(commands).To(HaveKey(file.Name()))
		team := logInWithRole("holder-of-"+role.Name, role)
		for command, answers := range commands[file.Name()] {
			Eventually(func() (string, error) { return kubectl(team, strings.Fields(command)...) }).Should(answers, command)
		}
	}
})

var _ = It("A user who may get but not list can run each command for named objects", func() {
	const first, second = "unlisted-1", "unlisted-2"
	for _, name := range []string{first, second} {
		create(cluster, name, v1alpha1.ScheduleActiveCondition, "False/OutOfWindow", func(sm *v1alpha1.ScheduledMachine) {
			sm.Spec.Schedule = environment.Window(time.Now().Add(6*time.Hour), time.Now().Add(7*time.Hour))
		})
	}
	DeferCleanup(func() { mustKubectl("delete", "booking", first, "--ignore-not-found") })

	user := logInWithRole("getter", &rbacv1.Role{Rules: []rbacv1.PolicyRule{{
		APIGroups: []string{v1alpha1.GroupVersion.Group, "cluster.x-k8s.io"}, Resources: []string{rbacv1.ResourceAll},
		Verbs: []string{"get", "create", "update", "patch", "delete", "book"},
	}}})
	denial, _ := kubectl(user, "get", "sm")
	Expect(denial).To(ContainSubstring("cannot list"))

	both := first + " " + second
	booking := "book " + cluster + " --schedule sm/" + first + " --name " + first + " --from " + time.Now().Add(48*time.Hour).Format(time.RFC3339)
	for _, step := range []struct{ command, want string }{
		{"explain " + both, second},
		{"preview " + both, second},
		{"stop " + both + " --for 1h --wait", second + " has no Machine"},
		{"start " + both + " --for 1h --dry-run=server", second + ": on until"},
		{"resume " + both, second + ": following the schedule"},
		{"pause " + both, second + ": paused"},
		{"unpause " + both, second + ": ended the pause"},
		{booking + " --for 1h", "is booked for 1h"},
		{booking + " --for 2h", "is booked for 2h"},
	} {
		Expect(kubectl(user, strings.Fields("5spot "+step.command)...)).To(ContainSubstring(step.want), step.command)
	}
})
