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

// Package access reaches workload clusters: through Cluster API's ClusterCache, and where
// that does not know of new credentials yet, with what the kubeconfig Secret holds now.
package access

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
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
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/version"
)

const (
	// UnreachableAfter is how long a workload cluster may leave Cluster API's health
	// probe, sent every 10 s, unanswered before what is in it counts as unknown: two
	// probes missed.
	UnreachableAfter = 25 * time.Second
	// Retry is the interval at which an unreachable cluster is looked at again: a probe
	// that succeeds without a reconnect raises no event.
	Retry = 5 * time.Second

	// freshTimeout bounds each request of a fresh client, as the ClusterCache's own.
	directClientTimeout = 10 * time.Second
)

// ErrKubeconfig says that a Cluster has no kubeconfig that can be used.
var ErrKubeconfig = errors.New("no usable kubeconfig")

// Clusters are the workload clusters, as one controller reaches them.
type Clusters struct {
	clustercache.ClusterCache
	// Secrets reads kubeconfig Secrets, as Cluster API does: where through a cache, those with a
	// Cluster's label alone.
	Secrets client.Reader
	// Live reads from the API server, to tell a Secret without that label from none; it may be nil.
	Live client.Reader
	// Scheme holds the types that are read and written.
	Scheme *runtime.Scheme
	// Controller is the controller's name, for user agents.
	Controller string
}

// Do calls do with a client that asks the API server itself. The ClusterCache notices a
// rotation of the kubeconfig with its next probe; what is due does not wait for it: do
// is called once more, with new credentials, where it returns that the old ones were
// refused.
func (c Clusters) Do(ctx context.Context, cluster client.ObjectKey, do func(client.Client) error) error {
	live, err := c.GetUncachedClient(ctx, cluster)
	if err != nil {
		return fmt.Errorf("connecting to Cluster %s: %w", cluster.Name, err)
	}
	if err := do(live); !apierrors.IsUnauthorized(err) {
		return err
	}
	if live, err = c.Connect(ctx, cluster); err != nil {
		return err
	}
	return do(live)
}

// Connect makes a client from what the kubeconfig Secret holds now; it needs no ClusterCache.
func (c Clusters) Connect(ctx context.Context, cluster client.ObjectKey) (client.Client, error) {
	cfg, err := c.restConfig(ctx, cluster)
	if err != nil {
		return nil, err
	}
	cfg.UserAgent = version.UserAgent(c.Controller)
	cfg.Timeout = directClientTimeout
	return client.New(cfg, client.Options{Scheme: c.Scheme})
}

// config reads the kubeconfig Secret. Its errors quote nothing of what it holds.
func (c Clusters) restConfig(ctx context.Context, cluster client.ObjectKey) (*rest.Config, error) {
	data, err := kubeconfig.FromSecret(ctx, c.Secrets, cluster)
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("%w: Secret %s %s", ErrKubeconfig, SecretName(cluster), c.explainMissingSecret(ctx, cluster))
	}
	if err != nil {
		return nil, fmt.Errorf("%w: reading Secret %s: %w", ErrKubeconfig, SecretName(cluster), err)
	}
	loaded, err := clientcmd.Load(data)
	if err != nil || len(loaded.Contexts) == 0 {
		return nil, fmt.Errorf("%w: what Secret %s holds is not a kubeconfig", ErrKubeconfig, SecretName(cluster))
	}
	if _, found := loaded.Contexts[loaded.CurrentContext]; !found {
		return nil, fmt.Errorf("%w: the kubeconfig in Secret %s has no context of the name that current-context gives, %q: write one of %q there",
			ErrKubeconfig, SecretName(cluster), loaded.CurrentContext, slices.Sorted(maps.Keys(loaded.Contexts)))
	}
	cfg, err := clientcmd.NewDefaultClientConfig(*loaded, nil).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("%w: the kubeconfig in Secret %s is not complete: its current context needs a cluster with a server, and a user", ErrKubeconfig, SecretName(cluster))
	}
	if cfg.ExecProvider != nil || cfg.AuthProvider != nil {
		// A Secret must not be able to have the manager run a program.
		return nil, fmt.Errorf("%w: Secret %s names an exec or auth provider plugin; put a token or a client certificate there", ErrKubeconfig, SecretName(cluster))
	}
	return cfg, nil
}

// whyNotFound tells why there is no kubeconfig Secret for those who know Secrets by their label.
func (c Clusters) explainMissingSecret(ctx context.Context, cluster client.ObjectKey) string {
	found := &metav1.PartialObjectMetadata{}
	found.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	key := client.ObjectKey{Namespace: cluster.Namespace, Name: SecretName(cluster)}
	if c.Live == nil || c.Live.Get(ctx, key, found) != nil || found.Labels[clusterv1.ClusterNameLabel] != "" {
		return "does not exist"
	}
	return fmt.Sprintf("has no label %[1]s, without which Cluster API does not see it either: kubectl label secret -n %[2]s %[3]s %[1]s=%[4]s",
		clusterv1.ClusterNameLabel, key.Namespace, key.Name, cluster.Name)
}

// SecretName is the name of the Secret with a Cluster's kubeconfig.
func SecretName(cluster client.ObjectKey) string { return secret.Name(cluster.Name, secret.Kubeconfig) }

// WhyUnreachable says what a person should look at.
func (c Clusters) WhyUnreachable(ctx context.Context, cluster client.ObjectKey) string {
	if _, err := c.restConfig(ctx, cluster); err != nil {
		return err.Error()
	}
	return fmt.Sprintf("is its API server up, and does Secret %s hold valid credentials?", SecretName(cluster))
}

// Silent tells whether a workload cluster has left Cluster API's health probes unanswered
// for so long that what is in it counts as unknown.
func (c Clusters) Silent(ctx context.Context, cluster client.ObjectKey, now time.Time) bool {
	state := c.GetHealthCheckingState(ctx, cluster)
	return state.ConsecutiveFailures > 0 && now.Sub(state.LastProbeSuccessTime) > UnreachableAfter
}

// Untried tells whether Cluster API has yet to try to connect to a Cluster: this manager has just started, or the
// credentials that it had were refused, as tokens are that have expired. What status says stands until then.
func (c Clusters) Untried(ctx context.Context, cluster *clusterv1.Cluster) bool {
	if cluster == nil || !ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false) {
		return false // Cluster API does not connect before.
	}
	key := client.ObjectKeyFromObject(cluster)
	state := c.GetHealthCheckingState(ctx, key)
	if state.ConsecutiveFailures != 1 || state.LastProbeSuccessTime.IsZero() {
		return state.LastProbeTime.IsZero()
	}
	_, err := c.GetReader(ctx, key)
	return err != nil // Only a refusal ends a connection at the first failure. That to connect again is the second.
}

// Answers asks a workload cluster now, and tells whether it says anything at all. last is when it
// last answered a probe.
func (c Clusters) Answers(ctx context.Context, cluster client.ObjectKey) (now bool, last time.Time) {
	const probeTimeout = 500 * time.Millisecond // Others wait to hear of it.
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	live, err := c.GetUncachedClient(ctx, cluster)
	if err == nil {
		err = live.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{})
	}
	var apiStatus apierrors.APIStatus
	return err == nil || errors.As(err, &apiStatus), c.GetHealthCheckingState(ctx, cluster).LastProbeSuccessTime
}

// TimedOut tells whether a request failed for want of an answer.
func TimedOut(err error) bool {
	var timeout net.Error
	return errors.Is(err, context.DeadlineExceeded) || errors.As(err, &timeout) && timeout.Timeout()
}
