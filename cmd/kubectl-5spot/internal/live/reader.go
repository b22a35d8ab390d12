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

// Package live reads objects from the management and workload clusters for the kubectl plugin, with the user's own
// permissions. The only objects that it changes are ScheduleOverrides and Bookings.
package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/listing"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/internal/situation"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/memo"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/object"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/prerequisites"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/timezone"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/workload"
)

// Reader reads objects from the management cluster, and from workload clusters by using their kubeconfig Secrets.
//
// A Reader is a snapshot: it reads each object once, and sees neither later changes nor its own writes.
type Reader struct {
	// management answers from the snapshot, and direct sends each request to the API server.
	management, direct client.Client
	snapshot           *snapshot
	// namespace is that of the command, or empty for all namespaces.
	namespace string
	// userName holds the result of [Reader.UserName].
	userName *memo.Cache[struct{}, string]
	// warnings, if not nil, is notified of incomplete results.
	warnings rest.WarningHandler
	// progress prints a line for each workload cluster that is slow to answer. It may be nil.
	progress *log.Logger
	// dryRun is true if the Reader comes from [Reader.DryRun].
	dryRun bool
}

// NewReader returns a Reader for a command that works in a namespace of the management cluster, or in all if that is
// empty. It does not contact the API server.
func NewReader(management client.Client, namespace string) Reader {
	return Reader{direct: management, namespace: namespace, userName: &memo.Cache[struct{}, string]{}}.Refresh()
}

// Client returns a client of the management cluster that reads from the snapshot.
func (r Reader) Client() client.Client { return r.management }

// WithWarnings returns a Reader that writes a warning to w if a result is incomplete, such as for missing permissions.
// It also writes which workload clusters it is waiting for.
func (r Reader) WithWarnings(w io.Writer) Reader {
	r.warnings = rest.NewWarningWriter(w, rest.WarningWriterOptions{Deduplicate: true})
	r.progress = log.New(w, "", 0)
	return r
}

func (r Reader) warn(message string) {
	const persistentWarning = 299 // The only code that client-go prints.
	if r.warnings != nil {
		r.warnings.HandleWarningHeader(persistentWarning, "", message)
	}
}

// Shared reads the SharedSchedules that a ScheduledMachine references and adds them to the map named
// known.
func (r Reader) Shared(ctx context.Context, sm *v1alpha1.ScheduledMachine, known schedule.Shared) error {
	return inputs.ReadShared(ctx, r.management, sm.Spec.Schedule, sm.Namespace, known)
}

// sharedTimezone returns the time zone of the SharedSchedule in spec.schedule.ref. It returns "" if there is no
// reference or the SharedSchedule cannot be read.
func (r Reader) sharedTimezone(ctx context.Context, o client.Object) string {
	shared := &v1alpha1.SharedSchedule{}
	if ref := inputs.ScheduleOf(o).Ref; ref != nil {
		_ = r.management.Get(ctx, schedule.ReferenceKey(*ref, o.GetNamespace()), shared) // On error, times are shown in UTC.
	}
	return shared.Spec.Timezone
}

// ZoneOf returns the time zone of an object's schedule, or UTC if it has no valid one.
func (r Reader) ZoneOf(ctx context.Context, o client.Object) *time.Location {
	zone, err := timezone.Load(cmp.Or(r.sharedTimezone(ctx, o), inputs.ScheduleOf(o).Timezone))
	if err != nil {
		return time.UTC
	}
	return zone
}

// Situation reads the ScheduledMachine and the Machine with the given key, and the Machine's Node. Objects that do
// not exist are nil in the result.
func (r Reader) Situation(ctx context.Context, key client.ObjectKey) (situation.Situation, error) {
	var s situation.Situation
	sm, err := object.Find[v1alpha1.ScheduledMachine](ctx, r.management, key)
	if err != nil {
		return s, wrapReadError("ScheduledMachine "+key.Name, err)
	}
	if sm != nil {
		s.ScheduledMachine = sm
		s.Timezone = r.sharedTimezone(ctx, sm)
	}

	s.Machine, err = object.Find[clusterv1.Machine](ctx, r.management, key)
	if err != nil {
		return s, wrapReadError("Machine "+key.Name, err)
	}

	found := []situation.Situation{s}
	r.readNodes(ctx, found)
	return found[0], nil
}

// wrapReadError adds context to an error from the management cluster. It includes a remedy if the cluster is
// unreachable or lacks the CRDs. It returns nil if err is nil.
func wrapReadError(subject string, err error) error {
	switch {
	case err == nil:
		return nil
	case isClusterAPIMissing(err):
		return fmt.Errorf("this cluster does not serve %s: the provider requires Cluster API %s or later on Kubernetes %s or later; "+
			"upgrade Cluster API with `clusterctl upgrade apply`, or select the management cluster with --context or --kubeconfig: %w",
			clusterv1.GroupVersion, prerequisites.MinClusterAPI, prerequisites.MinKubernetes, err)
	case meta.IsNoMatchError(err):
		return fmt.Errorf("this cluster has no %s CRD: select the management cluster with --context or --kubeconfig, "+
			"or install the provider there with `clusterctl init --addon 5spot`, or upgrade it: %w", cmp.Or(missingKind(err).Kind, "ScheduledMachine"), err)
	case workload.TimedOut(err):
		return fmt.Errorf("the request to the management cluster timed out: check its API server, increase --request-timeout, "+
			"or select another cluster with --context or --kubeconfig: %w", err)
	case listing.IsDecodingError(err):
		return fmt.Errorf("reading %s: an object has a value that cannot be decoded, which can also stop the manager; "+
			"correct or delete that object with kubectl: %w", subject, err)
	case isConnectionError(err):
		return fmt.Errorf("the management cluster cannot be reached; check --context and --kubeconfig: %w", err)
	}
	return fmt.Errorf("reading %s: %w", subject, err)
}

// wrapWriteError adds context to the result of a write. Unless the API server has rejected the request, it may have
// stored the change, so the error names the command that shows the outcome. It returns nil if err is nil.
func (r Reader) wrapWriteError(kind string, o client.Object, err error) error {
	switch {
	case err == nil || isRejection(err):
		return err
	case meta.IsNoMatchError(err) || r.dryRun:
		return wrapReadError(kind+"s", err)
	}
	object := strings.TrimSpace(strings.ToLower(kind) + "s " + o.GetName()) // A generated name is not known yet.
	return fmt.Errorf("the management cluster did not confirm the change of the %s, so the outcome is unknown: "+
		"check with `kubectl get %s -n %s`, and repeat the command if necessary: %w", kind, object, o.GetNamespace(), err)
}

// isRejection reports whether the API server has answered with a client error. After a server error, such as a timeout
// of etcd, a write can still take effect.
func isRejection(err error) bool {
	var response apierrors.APIStatus
	return errors.As(err, &response) && response.Status().Code < http.StatusInternalServerError
}

// isConnectionError reports whether a request failed without a status response from the API server.
func isConnectionError(err error) bool {
	if err == nil || listing.IsDecodingError(err) {
		return false
	}
	return !meta.IsNoMatchError(err) && apierrors.ReasonForError(err) == metav1.StatusReasonUnknown
}

// missingKind returns the kind that the cluster does not serve, according to err. If the cluster lacks a whole API
// version, the result may have only a group.
func missingKind(err error) schema.GroupKind {
	var kind *meta.NoKindMatchError
	var version *meta.NoResourceMatchError
	switch {
	case errors.As(err, &kind):
		return kind.GroupKind
	case errors.As(err, &version):
		return schema.GroupKind{Group: version.PartialResource.Group}
	}
	return schema.GroupKind{}
}

// isClusterAPIMissing reports whether err means that Cluster API is too old or not installed.
func isClusterAPIMissing(err error) bool {
	return missingKind(err).Group == clusterv1.GroupVersion.Group
}
