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

// Package aetheraddon_test tests on a real API server how an AetherAddon rolls out to the selected Clusters, and
// when a rollout stops. There are no workload clusters, and the specs simulate the AetherInstallation controller.
// Each spec has its own namespace and a manager with the shipped RBAC permissions.
package aetheraddon_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/record"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/config"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers"
	"github.com/5spot/cluster-api-addon-provider-5spot/controllers/aetheraddon"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/queue"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/environment"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/expectations"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/crds"
)

// managerUser has only the permissions in config/rbac/role.yaml.
const managerUser = "manager"

var (
	management *controlplane.ControlPlane
	// admin is an uncached client with all permissions.
	admin client.WithWatch
	// ctx ends with the suite.
	ctx context.Context
)

func TestAetherAddon(t *testing.T) { expectations.Run(t, "AetherAddon", expectations.MainPath) }

var _ = BeforeSuite(func() {
	var cancel context.CancelFunc
	ctx, cancel = context.WithCancel(context.Background())
	DeferCleanup(cancel)
	management, admin = expectations.StartServer(controlplane.Options{Name: "aetheraddon", Audit: true})
	Expect(capi.Install(ctx, management.Config())).To(Succeed())
	Expect(crds.Install(ctx, management.Config(), config.CRDs()...)).To(Succeed())
	Expect(environment.GrantManagerRole(ctx, admin, managerUser)).To(Succeed())
})

var count atomic.Int64

// newNamespace creates a namespace for one spec.
func newNamespace() string {
	GinkgoHelper()
	name := fmt.Sprintf("spec-%d", count.Add(1))
	Expect(admin.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})).To(Succeed())
	return name
}

// start creates a namespace with selected Clusters, and starts a fake installer and a manager for it.
func start(decide func(*v1alpha1.AetherInstallation) outcome, clusters ...string) (ns string, p *installer, m *manager) {
	GinkgoHelper()
	ns = newNamespace()
	p, m = startFakeInstaller(ns, decide), startManager(ns, "r1")
	for _, name := range clusters {
		newCluster(ns, name, "aether=yes")
	}
	return ns, p, m
}

// manager runs the controller for one namespace, with a given release of Aether.
type manager struct {
	*aetheraddon.Reconciler
	cache     client.Reader
	namespace string
	// stop waits until the manager has exited. It may be called twice.
	stop func()
}

func startManager(namespace, release string, changes ...func(*aetheraddon.Reconciler)) *manager {
	GinkgoHelper()
	cfg, err := management.ConfigFor(managerUser)
	Expect(err).NotTo(HaveOccurred())
	name := fmt.Sprintf("aetheraddon-%d", count.Add(1))
	cfg.QPS, cfg.Burst = -1, -1
	options := controllers.ManagerOptions(name, namespace, 10*time.Minute)
	options.Metrics = metricsserver.Options{BindAddress: "0"}
	mgr, err := ctrl.NewManager(cfg, options)
	Expect(err).NotTo(HaveOccurred())
	running, cancel := context.WithCancel(ctx)
	r := &aetheraddon.Reconciler{
		Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), Recorder: recorder(running, mgr, cfg), Release: release,
		Renderer: aether.NewRenderer(manifests.Files, manifests.ReleaseFor, manifests.Source, manifests.Version, nil),
	}
	for _, change := range changes {
		change(r)
	}
	Expect(r.SetupWithManager(running, mgr, controller.Options{SkipNameValidation: ptr.To(true), NewQueue: queue.New})).To(Succeed())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(running) }()
	m := &manager{r, mgr.GetCache(), namespace, sync.OnceFunc(func() {
		cancel()
		Expect(<-ended).To(Succeed())
	})}
	DeferCleanup(m.stop)
	return m
}

// expectNoWrites waits until the cache is current and repeated reconciles write nothing. It reconciles many times,
// because a cache lists objects in random order.
func (m *manager) expectNoWrites(addon *v1alpha1.AetherAddon) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		g.Expect(revisions(g, m.cache, m.namespace)).To(Equal(revisions(g, admin, m.namespace)))
		before := len(writes(m.namespace))
		for range 100 {
			_, err := m.Reconcile(ctx, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(addon)})
			g.Expect(err).NotTo(HaveOccurred())
		}
		g.Expect(writes(m.namespace)[before:]).To(BeEmpty())
	}).Should(Succeed())
}

// revisions returns the resourceVersions of all objects that the controller reads.
func revisions(g Gomega, from client.Reader, namespace string) map[string]string {
	found := map[string]string{}
	for _, list := range []client.ObjectList{&v1alpha1.AetherAddonList{}, &v1alpha1.AetherInstallationList{}, &clusterv1.ClusterList{}} {
		g.Expect(from.List(ctx, list, client.InNamespace(namespace))).To(Succeed())
		g.Expect(meta.EachListItem(list, func(o runtime.Object) error {
			found[fmt.Sprintf("%T %s", o, o.(client.Object).GetName())] = o.(client.Object).GetResourceVersion()
			return nil
		})).To(Succeed())
	}
	return found
}

func recorder(running context.Context, mgr ctrl.Manager, cfg *rest.Config) record.EventRecorder {
	GinkgoHelper()
	api, err := kubernetes.NewForConfig(cfg)
	Expect(err).NotTo(HaveOccurred())
	broadcaster := record.NewBroadcaster(record.WithContext(running))
	broadcaster.StartRecordingToSink(&typedcorev1.EventSinkImpl{Interface: api.CoreV1().Events("")})
	return broadcaster.NewRecorder(mgr.GetScheme(), corev1.EventSource{Component: "5spot"})
}
