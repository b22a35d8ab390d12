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

// Package workload gives controllers access to workload clusters: connections, reachability, limits and watches.
//
// [Clusters] uses the [Connections] that all controllers share. [Nodes] adds Node events and a concurrency limit, and
// reports how each operation ended in a [Result]. A request to an unresponsive cluster blocks a worker until it times out,
// and controller-runtime cannot limit the workers for each cluster. Without that limit, one cluster could block all of them.
package workload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/capi"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/version"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/connections"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/failure"
)

const (
	// UnreachableAfter is how long a workload cluster without a connection must have been silent to count as unreachable.
	UnreachableAfter = 25 * time.Second
	// RetryInterval is the requeue interval while a workload cluster is unreachable. Polling is needed because the
	// connections send no event if a cluster recovers without a reconnect.
	RetryInterval = 5 * time.Second
)

// ErrKubeconfig means that a Cluster's kubeconfig Secret is missing, unreadable or invalid.
var ErrKubeconfig = errors.New("no usable kubeconfig")

// Connections holds the connections to workload clusters. [connections.Cache] implements and documents its methods.
// Without a connection, they return Cluster API's ErrClusterNotConnected.
type Connections interface {
	GetUncachedClient(context.Context, client.ObjectKey) (client.Client, error)
	GetRESTConfig(context.Context, client.ObjectKey) (*rest.Config, error)

	Health(client.ObjectKey) connections.Health
	AwaitFirstAttempt(context.Context, client.ObjectKey)
	AwaitsNodes(client.ObjectKey) bool
	Source(handler.MapFunc) source.Source

	GetNode(cluster client.ObjectKey, name string) (*corev1.Node, error)
	ListNodes(client.ObjectKey) ([]corev1.Node, error)
	LookupNodes(cluster client.ObjectKey, keys []string) ([]corev1.Node, error)
	Peek(cluster client.ObjectKey, name string) *corev1.Node
	WatchNodes(client.ObjectKey, connections.Watcher) error
	Nodes(client.ObjectKey) (*connections.Nodes, error)
}

// Clusters gives one controller access to the workload clusters.
type Clusters struct {
	Connections
	// Secrets reads kubeconfig Secrets. As in Cluster API, a cached reader sees only Secrets with the cluster-name
	// label.
	Secrets client.Reader
	// Live is an optional uncached reader. It is used to distinguish a missing Secret from one without the
	// cluster-name label.
	Live client.Reader
	// Scheme contains the types that are read from and written to workload clusters.
	Scheme *runtime.Scheme
	// Controller is the name of the controller. It is used in the User-Agent header.
	Controller string
}

// Do calls do with an uncached client for a workload cluster. If do returns Unauthorized, it is called once more
// with the current credentials from the kubeconfig Secret. This avoids waiting until the connection notices
// rotated credentials at the next renewal of its Node watch.
func (c Clusters) Do(ctx context.Context, cluster client.ObjectKey, do func(client.Client) error) error {
	live, err := c.GetUncachedClient(ctx, cluster)
	if err != nil {
		return fmt.Errorf("connecting to Cluster %s: %w", cluster.Name, err)
	}
	if err := do(limitRequests(ctx, live)); !apierrors.IsUnauthorized(err) {
		return err
	}
	if live, err = c.Connect(ctx, cluster); err != nil {
		return err
	}
	return do(limitRequests(ctx, live))
}

// Connect creates a client from the current content of the kubeconfig Secret, without using the shared connection.
func (c Clusters) Connect(ctx context.Context, cluster client.ObjectKey) (client.Client, error) {
	cfg, err := c.LoadKubeconfig(ctx, cluster)
	if err != nil {
		return nil, err
	}
	cfg.UserAgent = version.UserAgent(c.Controller)
	cfg.Timeout = connections.RequestTimeout
	return client.NewWithWatch(cfg, client.Options{Scheme: c.Scheme})
}

// LoadKubeconfig builds a client configuration from the kubeconfig Secret. Its errors never include credentials.
func (c Clusters) LoadKubeconfig(ctx context.Context, cluster client.ObjectKey) (*rest.Config, error) {
	data, err := kubeconfig.FromSecret(ctx, KubeconfigReader{c.Secrets}, cluster)
	if errors.Is(err, ErrKubeconfig) {
		return nil, err
	}
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("%w: Secret %s %s", ErrKubeconfig, SecretName(cluster), c.explainMissingSecret(ctx, cluster))
	}
	if err != nil {
		return nil, fmt.Errorf("%w: reading Secret %s: %w", ErrKubeconfig, SecretName(cluster), err)
	}

	loaded, err := clientcmd.Load(data)
	if err != nil || len(loaded.Contexts) == 0 {
		return nil, fmt.Errorf("%w: the value in Secret %s is not a kubeconfig", ErrKubeconfig, SecretName(cluster))
	}
	if _, found := loaded.Contexts[loaded.CurrentContext]; !found {
		return nil, fmt.Errorf("%w: the kubeconfig in Secret %s has an unknown current-context %q: set it to one of %q",
			ErrKubeconfig, SecretName(cluster), loaded.CurrentContext, slices.Sorted(maps.Keys(loaded.Contexts)))
	}

	cfg, err := clientcmd.NewDefaultClientConfig(*loaded, nil).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("%w: the kubeconfig in Secret %s is incomplete: its current context needs a user and a cluster with a server address", ErrKubeconfig, SecretName(cluster))
	}
	if cfg.ExecProvider != nil || cfg.AuthProvider != nil {
		// Reject credential plugins, which would let the author of the Secret run commands in the manager.
		return nil, fmt.Errorf("%w: Secret %s names an exec or auth provider plugin, which is not allowed: use a token or a client certificate in the kubeconfig", ErrKubeconfig, SecretName(cluster))
	}
	return cfg, nil
}

// explainMissingSecret explains why the kubeconfig Secret is not in the cache: it does not exist, or it lacks the
// cluster-name label.
func (c Clusters) explainMissingSecret(ctx context.Context, cluster client.ObjectKey) string {
	metadata := &metav1.PartialObjectMetadata{}
	metadata.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	key := client.ObjectKey{Namespace: cluster.Namespace, Name: SecretName(cluster)}
	if c.Live == nil || c.Live.Get(ctx, key, metadata) != nil || metadata.Labels[clusterv1.ClusterNameLabel] != "" {
		return "does not exist"
	}
	return fmt.Sprintf("has no label %[1]s, which Cluster API and this provider require. To add it, run: kubectl label secret -n %[2]s %[3]s %[1]s=%[4]s",
		clusterv1.ClusterNameLabel, key.Namespace, key.Name, cluster.Name)
}

// SecretName returns the name of a Cluster's kubeconfig Secret.
func SecretName(cluster client.ObjectKey) string { return secret.Name(cluster.Name, secret.Kubeconfig) }

// WhyUnreachable returns a message for users about an unreachable workload cluster: the problem with its
// kubeconfig if there is one, and otherwise the class of the last error.
func (c Clusters) WhyUnreachable(ctx context.Context, cluster client.ObjectKey) string {
	return c.WhyFailed(ctx, cluster, nil)
}

// KnownOutage is like [Clusters.WhyUnreachable] if the last attempt to connect has failed, and returns "" otherwise. It
// does not connect.
func (c Clusters) KnownOutage(ctx context.Context, cluster client.ObjectKey) string {
	if !c.Health(cluster).IsDown {
		return ""
	}
	return c.WhyUnreachable(ctx, cluster)
}

// WhyFailed is like [Clusters.WhyUnreachable] after a request has failed with requestErr. It names the class of that
// error, unless the connection has failed too.
func (c Clusters) WhyFailed(ctx context.Context, cluster client.ObjectKey, requestErr error) string {
	if _, err := c.LoadKubeconfig(ctx, cluster); err != nil {
		return err.Error()
	}
	class := cmp.Or(c.Health(cluster).Cause, failure.ClassOf(requestErr))
	return class.Explain(SecretName(cluster))
}

// ExplainFailure is like [Clusters.WhyFailed], but does not blame the network while the control plane is starting. Callers
// must watch [ControlPlaneInitialized].
func ExplainFailure(ctx context.Context, c Clusters, cluster *clusterv1.Cluster, requestErr error) string {
	key := client.ObjectKeyFromObject(cluster)
	if !capi.AwaitsControlPlane(cluster) {
		return c.WhyFailed(ctx, key, requestErr)
	}
	// An unusable kubeconfig can be the reason why the control plane is not initialized.
	if _, err := c.LoadKubeconfig(ctx, key); err != nil {
		return err.Error()
	}
	return capi.DescribeControlPlaneWait(cluster)
}

// Silent reports whether a workload cluster is down, and has not responded for longer than [UnreachableAfter].
func (c Clusters) Silent(cluster client.ObjectKey, now time.Time) bool {
	health := c.Health(cluster)
	return health.IsDown && now.Sub(health.LastResponse) > UnreachableAfter
}

// Untried reports whether the first attempt to connect to a Cluster has yet to end, as after a restart of the manager.
// Callers should keep the existing status until then.
func (c Clusters) Untried(cluster *clusterv1.Cluster) bool {
	if cluster == nil || !ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false) {
		return false // The manager connects only after the infrastructure is provisioned.
	}
	return !c.Health(client.ObjectKeyFromObject(cluster)).WasTried
}

// AwaitConnection waits for the first attempt to connect to a Cluster, for at most [RequestTimeout]. It is for an action
// that cannot be repeated later. A status must not wait.
func (c Clusters) AwaitConnection(ctx context.Context, cluster client.ObjectKey) {
	ctx, cancel := context.WithTimeout(ctx, RequestTimeout)
	defer cancel()
	c.AwaitFirstAttempt(ctx, cluster)
}

// Answers sends a request to a workload cluster and reports whether the API server responds, even with an error.
// last is the time of the last renewal of the Node watch.
func (c Clusters) Answers(ctx context.Context, cluster client.ObjectKey) (reachable bool, last time.Time) {
	const probeTimeout = 500 * time.Millisecond // The timeout is short because other reconciles wait for the result.
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	c.AwaitConnection(ctx, cluster) // This can be the first use of the Cluster.
	live, err := c.GetUncachedClient(ctx, cluster)
	if err == nil {
		err = live.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{})
	}
	return err == nil || errors.As(err, new(apierrors.APIStatus)), c.Health(cluster).LastResponse
}

// TimedOut reports whether err is a context deadline or a network timeout.
func TimedOut(err error) bool { return failure.IsTimeout(err) }
