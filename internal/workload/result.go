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

package workload

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// Outcome is how an operation on a workload cluster ended.
type Outcome string

const (
	// Done means that the operation succeeded.
	Done Outcome = "Done"
	// Waiting means that the operation must be repeated although the cluster is healthy, for example because of the
	// concurrency limit, a write conflict or the first attempt to connect. Callers keep their previous status.
	Waiting Outcome = "Waiting"
	// NotConnected means that the manager is still connecting, as after a restart. Callers keep their previous
	// status.
	NotConnected Outcome = "NotConnected"
	// Unreachable means that the API server does not respond, or that the kubeconfig is unusable.
	Unreachable Outcome = "Unreachable"
	// Refused means that the API server responded with an error.
	Refused Outcome = "Refused"
)

// Result describes the end of an operation, and when to repeat it.
type Result struct {
	Outcome Outcome
	// Message explains the outcome to users, except for Done and Waiting. It does not change between attempts that
	// fail for the same reason.
	Message string
	// RetryAfter is the delay before the next attempt. It is zero if an event or Err triggers that attempt.
	RetryAfter time.Duration
	// Err is set if the next attempt needs exponential backoff.
	Err error
}

// Failed reports whether the cluster has a problem that belongs in a status.
func (r Result) Failed() bool { return r.Outcome == Unreachable || r.Outcome == Refused }

// Requeue returns the result in the form that a reconciler returns.
func (r Result) Requeue() (ctrl.Result, error) { return ctrl.Result{RequeueAfter: r.RetryAfter}, r.Err }

// staleRetry is the delay after a Node write failed because of concurrent changes.
const staleRetry = 50 * time.Millisecond

var (
	// ErrManagementCluster marks errors from the management cluster, so that the workload cluster is not blamed.
	ErrManagementCluster = errors.New("reading from the management cluster before changing the Node")

	errNotSynced      = errors.New("waiting for the Node cache to sync")
	errNodesForbidden = errors.New("not allowed to list Nodes")
)

// resultOf classifies the error of an operation. Messages name only the class of a network error, whose changing
// addresses and times would cause a status write on every attempt.
func (n *Nodes) resultOf(ctx context.Context, cluster *clusterv1.Cluster, err error) Result {
	switch {
	case err == nil:
		return Result{Outcome: Done}
	case errors.Is(err, ErrManagementCluster):
		return Result{Outcome: Waiting, Err: err}
	case errors.Is(err, taints.ErrStale):
		return Result{Outcome: Waiting, RetryAfter: staleRetry}
	case errors.Is(err, errNotSynced):
		return Result{Outcome: NotConnected, Message: unreachableMessage(cluster, err.Error()), RetryAfter: RetryInterval}
	case errors.Is(err, errNodesForbidden):
		return Result{Outcome: Unreachable, Message: unreachableMessage(cluster, err.Error()), RetryAfter: RetryInterval}
	case apierrors.IsUnauthorized(err) || errors.Is(err, ErrKubeconfig):
	case errors.As(err, new(apierrors.APIStatus)):
		return Result{Outcome: Refused, Message: status.Message("The workload cluster rejected the request: " + err.Error()), Err: err}
	case TimedOut(err):
		n.limiter.recordTimeout(client.ObjectKeyFromObject(cluster), time.Now())
		ctrl.LoggerFrom(ctx).Info("Request to the workload cluster timed out; will retry", "error", err.Error())
		return Result{Outcome: Unreachable, Message: n.explain(ctx, cluster, context.DeadlineExceeded), RetryAfter: RetryInterval}
	}
	return Result{Outcome: Unreachable, Message: n.explain(ctx, cluster, err), Err: err}
}

// explain returns the message for an unreachable cluster. requestErr is nil if no request has failed.
func (n *Nodes) explain(ctx context.Context, cluster *clusterv1.Cluster, requestErr error) string {
	return unreachableMessage(cluster, ExplainFailure(ctx, n.Clusters, cluster, requestErr))
}

func unreachableMessage(cluster *clusterv1.Cluster, cause string) string {
	return fmt.Sprintf("Workload cluster %s is unreachable: %s", cluster.Name, cause)
}
