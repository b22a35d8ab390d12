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

package connections

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/connrotation"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload/failure"
)

// RequestTimeout is the timeout of each request to a workload cluster, except for watches.
const RequestTimeout = 10 * time.Second

// connection is the access to a workload cluster with one version of its kubeconfig.
type connection struct {
	// fingerprint is that of the kubeconfig.
	fingerprint string
	server      *url.URL
	config      *rest.Config
	live        client.Client
	nodes       *Nodes
	sockets     *connrotation.Dialer
	retries     failure.Retries
	// watchers has the name of each watcher that was added.
	watchers sync.Map
	// close closes all sockets in the background, and prevents new ones.
	close context.CancelFunc
}

// hasNewKubeconfig reports whether a Cluster has a usable kubeconfig that is not the connection's.
func (c *Cache) hasNewKubeconfig(ctx context.Context, key client.ObjectKey, current *connection) bool {
	if c.options.Fingerprint(ctx, key) == current.fingerprint {
		return false
	}
	_, err := c.options.Config(ctx, key)
	return err == nil
}

// connect prepares a connection that lasts until ctx is done. If the manager runs in the workload cluster, it uses
// the address of the kubernetes Service, because many load balancers cannot be reached from their own backends.
func (c *Cache) connect(ctx context.Context, key client.ObjectKey) (*connection, error) {
	fingerprint := c.options.Fingerprint(ctx, key) // Read it first, so that no change is missed.
	config, err := c.options.Config(ctx, key)
	if err != nil {
		return nil, err
	}

	external, err := c.newConnection(ctx, config, fingerprint)
	if err != nil {
		return nil, err
	}

	pod, err := FindManagerPod(ctx, external.live)
	if err != nil && !apierrors.IsForbidden(err) {
		external.close()
		return nil, external.retries.Annotate(err)
	}
	if pod == nil {
		return external, nil
	}

	internal, err := rest.InClusterConfig()
	if errors.Is(err, rest.ErrNotInCluster) {
		return external, nil
	}

	external.close()
	if err != nil {
		return nil, fmt.Errorf("reading the address of the Cluster that the manager runs in: %w", err)
	}

	config.Host = internal.Host
	config.CAFile = internal.CAFile
	config.CAData = nil
	return c.newConnection(ctx, config, fingerprint)
}

// newConnection sends no request.
func (c *Cache) newConnection(ctx context.Context, config *rest.Config, fingerprint string) (_ *connection, err error) {
	lifetime, stop := context.WithCancel(ctx)
	defer func() {
		if err != nil {
			stop()
		}
	}()
	opened := &connection{fingerprint: fingerprint, nodes: newNodes(), sockets: newDialer(lifetime, config.Dial), close: stop}
	config = rest.CopyConfig(config)
	config.Dial = opened.sockets.DialContext
	config.Wrap(opened.retries.Wrap)
	if opened.server, _, err = rest.DefaultServerUrlFor(config); err != nil {
		return nil, fmt.Errorf("reading the server address of the kubeconfig: %w", err)
	}

	transport, err := rest.TransportFor(config)
	if err != nil {
		return nil, fmt.Errorf("reading the credentials of the kubeconfig: %w", err)
	}

	opened.config = &rest.Config{
		Host: opened.server.String(), Transport: transport, UserAgent: config.UserAgent, QPS: config.QPS, Burst: config.Burst, Timeout: RequestTimeout,
	}

	opened.live, err = client.NewWithWatch(opened.config, client.Options{
		Scheme:     c.options.Scheme,
		HTTPClient: &http.Client{Transport: transport, Timeout: RequestTimeout},
		Mapper:     &mapper{RESTMapper: builtInKinds, config: opened.config},
	})
	return opened, err
}

// newDialer returns a dialer whose sockets are closed when lifetime is done. dial may be nil.
func newDialer(lifetime context.Context, dial connrotation.DialFunc) *connrotation.Dialer {
	if dial == nil {
		dial = (&net.Dialer{Timeout: RequestTimeout, KeepAlive: 30 * time.Second}).DialContext
	}

	dialer := connrotation.NewDialer(func(ctx context.Context, network, address string) (net.Conn, error) {
		if lifetime.Err() != nil {
			return nil, clustercache.ErrClusterNotConnected
		}
		return dial(ctx, network, address)
	})
	context.AfterFunc(lifetime, dialer.CloseAll)
	return dialer
}

// FindManagerPod returns the manager's own Pod if it runs in the workload cluster, and nil otherwise. The
// manager's Deployment sets the environment variables.
func FindManagerPod(ctx context.Context, live client.Reader) (*corev1.Pod, error) {
	key := client.ObjectKey{Namespace: os.Getenv("POD_NAMESPACE"), Name: os.Getenv("POD_NAME")}
	if key.Namespace == "" || key.Name == "" {
		return nil, nil
	}

	pod := &corev1.Pod{}
	if err := live.Get(ctx, key, pod); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("checking whether the manager runs in the Cluster: %w", err)
	}
	if pod.UID == "" || string(pod.UID) != os.Getenv("POD_UID") {
		return nil, nil
	}
	return pod, nil
}
