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

package expectations

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
)

// User names of the ServiceAccounts of Aether's Pods.
const (
	AgentUser = "system:serviceaccount:" + agent.Namespace + ":" + agent.Name
	GuardUser = "system:serviceaccount:" + agent.Namespace + ":" + agent.GuardName
)

// User returns a filter that selects the requests of the named user.
func User(name string) RequestFilter {
	return func(e controlplane.AuditEvent) bool { return e.User == name }
}

// serial makes generated object names unique across specs.
var serial atomic.Int64

// NewNode returns a Node object as a kubelet would register it.
func NewNode(name string) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{
		corev1.LabelHostname: name, corev1.LabelOSStable: "linux", corev1.LabelArchStable: "amd64",
	}}}
	node.Status.NodeInfo.BootID = "first"
	return node
}

// Node creates a Node with exactly the given taints, in kubectl's key=value:Effect syntax.
func Node(ctx context.Context, c client.Client, taints ...string) *corev1.Node {
	GinkgoHelper()
	node := Create(ctx, c, NewNode(fmt.Sprintf("node-%d", serial.Add(1))))
	SetTaints(ctx, c, node, taints...) // Admission adds the not-ready taint to every new Node.
	return node
}

// SetTaints replaces all taints of a Node, as kubectl and Kubernetes' controllers do.
func SetTaints(ctx context.Context, c client.Client, node *corev1.Node, taints ...string) {
	GinkgoHelper()
	Edit(ctx, c, node, func(n *corev1.Node) {
		n.Spec.Taints = nil
		for _, taint := range taints {
			n.Spec.Taints = append(n.Spec.Taints, environment.ParseTaint(taint))
		}
	})
}

// AgentPod creates the Pod that Aether's DaemonSet would run on a Node. The Pod has no conditions yet.
func AgentPod(ctx context.Context, c client.Client, node string) *corev1.Pod {
	GinkgoHelper()
	ds := Get(ctx, c, &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.Name}})(Default)
	return pod(ctx, c, ds, "DaemonSet", ds.Spec.Template, node)
}

// GuardPod creates a Pod of Aether's guard on a Node.
func GuardPod(ctx context.Context, c client.Client, node string) *corev1.Pod {
	GinkgoHelper()
	guard := Get(ctx, c, &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: agent.Namespace, Name: agent.GuardName}})(Default)
	return pod(ctx, c, guard, "Deployment", guard.Spec.Template, node)
}

func pod(ctx context.Context, c client.Client, owner client.Object, kind string, template corev1.PodTemplateSpec, node string) *corev1.Pod {
	GinkgoHelper()
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: owner.GetNamespace(), Name: fmt.Sprintf("%s-%d", owner.GetName(), serial.Add(1)), Labels: template.Labels,
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(owner, appsv1.SchemeGroupVersion.WithKind(kind))},
		},
		Spec: template.Spec,
	}
	pod.Spec.NodeName = node
	Expect(c.Create(ctx, pod)).To(Succeed())
	DeferCleanup(func(ctx context.Context) { Delete(ctx, c, pod, client.GracePeriodSeconds(0)) }) // There is no kubelet to finish a graceful deletion.
	return pod
}

// ReportReady sets a Pod's Ready condition and its transition time, as a kubelet does.
func ReportReady(ctx context.Context, c client.Client, pod *corev1.Pod, ready corev1.ConditionStatus, since time.Time) {
	GinkgoHelper()
	before := client.MergeFrom(pod.DeepCopy())
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: ready, LastTransitionTime: metav1.NewTime(since)}}
	Expect(c.Status().Patch(ctx, pod, before)).To(Succeed())
}

// Credentials returns a client configuration with a ServiceAccount token that is bound to the Pod. If the Pod was
// never created, the token is not bound to any Pod or Node.
func Credentials(ctx context.Context, cp *controlplane.ControlPlane, pod *corev1.Pod) *rest.Config {
	GinkgoHelper()
	request := &authenticationv1.TokenRequest{}
	if pod.UID != "" {
		request.Spec.BoundObjectRef = &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: pod.UID}
	}
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Spec.ServiceAccountName}}
	config := cp.Config()
	Expect(Client(config).SubResource("token").Create(ctx, account, request)).To(Succeed())
	config.CertData, config.KeyData, config.BearerToken = nil, nil, request.Status.Token
	return config
}

// InstallAether creates the objects of the base kustomization in agent/manifests.
func InstallAether(ctx context.Context, c client.Client) {
	GinkgoHelper()
	for _, object := range Kustomize("agent/manifests/" + manifests.Base) {
		Expect(c.Create(ctx, object)).To(Succeed(), object.GetName())
	}
}

// SetVolumes replaces the attached volumes in the status of a Node.
func SetVolumes(ctx context.Context, c client.Client, name string, volumes ...corev1.AttachedVolume) {
	GinkgoHelper()
	node := Get(ctx, c, NewNode(name))(Default)
	patch := client.MergeFrom(node.DeepCopy())
	node.Status.VolumesAttached = volumes
	Expect(c.Status().Patch(ctx, node, patch)).To(Succeed())
}
