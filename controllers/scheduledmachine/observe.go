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

package scheduledmachine

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// observed is all that a decision rests on. Nothing changes it: a step returns another, with what
// the API server answered.
type observed struct {
	sm      *v1alpha1.ScheduledMachine
	cluster *clusterv1.Cluster // nil: there is none
	timing
	wish
	// children are what the spec makes a Machine of.
	children [2]child

	machine *clusterv1.Machine // nil: there is none of ours
	// objects are our infrastructure and bootstrap object. They are read until Cluster API has
	// provisioned the Machine: one that is missing then is its failure to handle.
	objects [2]*unstructured.Unstructured
	// former are ours of kinds that the spec named before a Machine was made.
	former []*unstructured.Unstructured
	// stranger has a name that we need; nil: there is none.
	stranger client.Object
	// version is what a Machine without one is to get.
	version string
	// leftover is what the last Machine left behind and somebody is about to delete; empty: nothing.
	leftover string
	// unread is why some of this is not known.
	unread error
	// live: it was read from the API server, not from a cache that may lag.
	live bool
	// made: the Machine was made by this reconcile; unseen: by another a moment ago, and the cache does
	// not show it yet.
	made, unseen bool
	// paused: it is to be left alone for now, and nothing was looked for.
	paused bool
}

// timing is what a spec says by the clock.
type timing struct {
	now time.Time
	// today is what Cluster API has for it: the clock of schedules may be turned.
	today   time.Time
	invalid field.ErrorList
	// active says whether the schedule itself is on, and edge since when it is as it is; zero: ever since.
	active bool
	edge   time.Time
	// activation and cleanup are the schedule's next edges; zero: never.
	activation, cleanup time.Time
	// from is what all this follows from.
	from inputs.Objects
	// opens is when the window opens for which it started early; zero: it did not.
	opens time.Time
}

// observe reads all that a decision rests on. Before it looks for the Machine it asks whether it is to be
// left alone, which status.Paused tells in status as well. With an error it returns what is known by then:
// Reconcile needs the next edge.
func (r *Reconciler) observe(ctx context.Context, sm *v1alpha1.ScheduledMachine) (observed, error) {
	of, err := inputs.Read(ctx, r.Client, sm)
	if err != nil {
		return observed{}, err
	}
	o := planned(of, r.Clock.Now())
	if o.paused, err = status.Paused(ctx, r.Client, o.cluster, sm); err != nil || o.paused {
		return o, err
	}
	return r.look(ctx, o, false)
}

// planned is what follows from the inputs at an instant. Nothing is read for it but clocks.
func planned(of inputs.Objects, now time.Time) observed {
	plan, invalid := of.Plan()
	is := plan.At(now)
	o := observed{
		sm: of.ScheduledMachine, cluster: of.Cluster, machine: of.Machine,
		timing: timing{
			now: now, today: time.Now(), invalid: invalid, active: plan.Active(now), edge: is.Since, opens: is.Opens, from: of,
		},
		wish: wish{is.Wants, is.Reason, is.Message}, children: childrenOf(of.ScheduledMachine.Spec),
	}
	o.activation, o.cleanup = plan.Edges(now)
	return o
}

// child is the bootstrap or the infrastructure object of a ScheduledMachine: it
// bears the ScheduledMachine's name, and comes from an embedded spec or a template.
type child struct {
	field    string // of spec, for messages
	other    string // sort of provider
	embedded *v1alpha1.EmbeddedObject
	template *v1alpha1.TemplateReference
	// kind is that of the object itself, also where it is cloned from a template.
	kind schema.GroupKind
	// hash identifies what it is made from.
	hash string
	// pendingTaint is true if the controller adds the pending taint to the object.
	pendingTaint bool
}

// pendingTaintSuffix is appended to the source hash of an object that was given the pending taint. Using
// a suffix keeps the hashes of all other objects compatible with earlier releases.
const pendingTaintSuffix = "-hold"

// childrenOf lists the two children, infrastructure first, as Cluster API's own
// MachineSet creates them.
func childrenOf(spec v1alpha1.ScheduledMachineSpec) [2]child {
	children := [2]child{
		{field: "infrastructure", other: "bootstrap", embedded: spec.InfrastructureSpec, template: spec.InfrastructureRef},
		{field: "bootstrap", other: "infrastructure", embedded: spec.BootstrapSpec, template: spec.BootstrapRef},
	}
	for i := range children {
		children[i].kind, children[i].hash = children[i].groupKind(), children[i].sourceHash()
	}
	if spec.HoldUntilTainted && children[1].kind == kubeadmConfig {
		children[1].pendingTaint = true
		children[1].hash += pendingTaintSuffix
	}
	return children
}

// specField is the field of spec that says what the child is.
func (c child) specField() string {
	if c.template != nil {
		return c.field + "Ref"
	}
	return c.field + "Spec"
}

func (c child) sourceHash() string {
	source, err := json.Marshal([]any{c.embedded, c.template})
	if err != nil {
		return "" // What cannot be marshalled came from no API server.
	}
	sum := sha256.Sum256(source)
	return hex.EncodeToString(sum[:8])
}

func (c child) groupKind() schema.GroupKind {
	switch {
	case c.embedded != nil:
		return schema.FromAPIVersionAndKind(c.embedded.APIVersion, c.embedded.Kind).GroupKind()
	case c.template != nil:
		return schema.GroupKind{Group: c.template.APIGroup, Kind: strings.TrimSuffix(c.template.Kind, clusterv1.TemplateSuffix)}
	default:
		return schema.GroupKind{}
	}
}

// look reads all that has the ScheduledMachine's name, as far as it matters now. It asks the API
// server itself where live is true: the cache may not have what was made a moment ago.
func (r *Reconciler) look(ctx context.Context, o observed, live bool) (observed, error) {
	machine := &clusterv1.Machine{}
	err := r.reader(live).Get(ctx, client.ObjectKeyFromObject(o.sm), machine)
	if client.IgnoreNotFound(err) != nil {
		return o, fmt.Errorf("reading Machine %s: %w", o.sm.Name, err)
	}
	var stranger client.Object
	switch {
	case err != nil:
		machine = nil
	case !ownsMachine(o.sm, machine):
		machine, stranger = nil, machine
	case r.unseen.has(machine.UID):
		machine.DeletionTimestamp = ptr.To(metav1.Now())
	}
	o = observed{sm: o.sm, cluster: o.cluster, timing: o.timing, wish: o.wish, children: o.children, machine: machine}
	if machine != nil && machine.Spec.ClusterName != o.sm.Spec.ClusterName { // Which the spec may not change.
		o.from.Machine = machine
		o = planned(o.from, o.now)
	}
	o.stranger, o.live = stranger, live
	if o.unseen = !live && machine == nil && stranger == nil && r.unseen.has(o.sm.UID); o.unseen {
		return o, nil
	}
	if o.want != schedule.Keep && (machine == nil || o.want == schedule.On && !provisioned(machine)) {
		o = r.lookForObjects(ctx, o)
	}
	if o.want == schedule.On && machine == nil && o.unread == nil {
		o.leftover, o.unread = r.lookForLeftover(ctx, o)
	}
	if o.want == schedule.On && (machine == nil || machine.Spec.Version == "") && o.unread == nil {
		o.version, o.unread = r.versionFor(ctx, o)
	}
	return o, nil
}

// ownsMachine tells it of a Machine of the ScheduledMachine's name.
func ownsMachine(sm *v1alpha1.ScheduledMachine, machine *clusterv1.Machine) bool {
	namesOurs := machine.Spec.InfrastructureRef.Name == sm.Name && machine.Spec.Bootstrap.ConfigRef.Name == sm.Name
	return metav1.IsControlledBy(machine, sm) || namesOurs && lost(sm, machine, nil)
}

func provisioned(machine *clusterv1.Machine) bool {
	return ptr.Deref(machine.Status.Initialization.InfrastructureProvisioned, false)
}

// lookForObjects reads the infrastructure and the bootstrap object, and those of kinds that the spec
// named before. A Machine that is there has those that it names.
func (r *Reconciler) lookForObjects(ctx context.Context, o observed) observed {
	for _, gk := range o.kinds() {
		obj, err := r.find(ctx, gk, o.sm, o.live)
		if meta.IsNoMatchError(err) {
			continue // A kind that is not served has no objects.
		}
		if err != nil {
			o.unread = err
			return o
		}
		if obj != nil {
			o = o.with(gk, obj)
		}
	}
	return o
}

// claims are what providers make under the name of their infrastructure object, and take for the next
// one's where it is still there.
var claims = map[string]string{"Metal3Machine": "Metal3DataClaim"}

// lookForLeftover names what the last Machine left behind and a provider would take for the next
// one's, though somebody is about to delete it; empty: nothing. It fails where a name is taken.
func (r *Reconciler) lookForLeftover(ctx context.Context, o observed) (string, error) {
	if ref := o.sm.Status.NodeRef; ref != nil && ref.UID != "" { // The nodetaints controller sees to it.
		return "Node " + ref.Name, nil
	}
	if going, err := r.lookForSecret(ctx, o, o.dataSecret()); err != nil || going {
		return "Secret " + o.dataSecret(), err
	}
	infrastructure := o.children[0].kind
	claim := schema.GroupKind{Group: infrastructure.Group, Kind: claims[infrastructure.Kind]}
	if claim.Kind == "" || o.objects[0] != nil {
		return "", nil
	}
	switch obj, err := r.find(ctx, claim, o.sm, true); {
	case err != nil && !meta.IsNoMatchError(err): // Older providers have none.
		return "", fmt.Errorf("looking for what the last Machine left: %w", err)
	case obj != nil:
		return claim.Kind + " " + o.sm.Name, nil
	}
	return "", nil
}

// kubeadmConfig is the one kind of the usual bootstrap providers that makes nothing for a Machine
// without a version. Cluster API's contract has no word by which a provider could say so; the
// others have a version of their own, or take the latest.
var kubeadmConfig = schema.GroupKind{Group: "bootstrap.cluster.x-k8s.io", Kind: "KubeadmConfig"}

// versionFor is that of the Machine: what the spec says, or, where its bootstrap provider needs one
// and the spec has none, that of the Cluster's control plane.
func (r *Reconciler) versionFor(ctx context.Context, o observed) (string, error) {
	if o.sm.Spec.Version != "" || o.children[1].kind != kubeadmConfig {
		return o.sm.Spec.Version, nil
	}
	controlPlane, err := r.controlPlane(ctx, o.cluster)
	if err != nil {
		return "", err
	}
	version := controlPlaneVersion(o.cluster, controlPlane)
	if version == "" {
		return "", &problem{v1alpha1.VersionMissingReason, fmt.Sprintf("spec.version: a %s needs it, and Cluster %s tells of no version of its control plane; "+
			"write the Kubernetes version that the control plane has, such as v1.36.4", kubeadmConfig.Kind, o.cluster.Name)}
	}
	return version, nil
}

// controlPlane reads the Cluster's control plane, where Cluster API does not tell its version. It
// is empty where there is none, or none that the manager may read.
func (r *Reconciler) controlPlane(ctx context.Context, cluster *clusterv1.Cluster) (*unstructured.Unstructured, error) {
	if !cluster.Spec.ControlPlaneRef.IsDefined() || lowestVersion(cluster) != "" {
		return &unstructured.Unstructured{}, nil
	}
	controlPlane, err := external.GetObjectFromContractVersionedRef(ctx, r.APIReader, cluster.Spec.ControlPlaneRef, cluster.Namespace)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return &unstructured.Unstructured{}, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the version of the control plane of Cluster %s: %w", cluster.Name, err)
	}
	return controlPlane, nil
}

// controlPlaneVersion is the lowest that the control plane runs, for no kubelet may be newer; before
// it runs, the one that it is to have.
func controlPlaneVersion(cluster *clusterv1.Cluster, controlPlane *unstructured.Unstructured) string {
	of := func(part string) string {
		version, _, _ := unstructured.NestedString(controlPlane.Object, part, "version")
		return version
	}
	return cmp.Or(lowestVersion(cluster), of("status"), of("spec"), cluster.Spec.Topology.Version)
}

// lowestVersion is the first of those that Cluster API tells in the Cluster's status, in order.
func lowestVersion(cluster *clusterv1.Cluster) string {
	if c := cluster.Status.ControlPlane; c != nil && len(c.Versions) > 0 {
		return c.Versions[0].Version
	}
	return ""
}

// Validate checks again what admission checks, for clusters whose CRD or policy
// is older or missing. Each message names the field and what to write instead.
func Validate(sm *v1alpha1.ScheduledMachine) field.ErrorList { return inputs.Validate(sm) }

// Leaving tells whether a ScheduledMachine's Machine is to go, with or without a
// grace, as of an instant on the clock that schedules are read by. The machine is
// its own, the cluster nil where there is none. It is pure.
func Leaving(sm *v1alpha1.ScheduledMachine, cluster *clusterv1.Cluster, machine *clusterv1.Machine, now time.Time) bool {
	return inputs.Objects{ScheduledMachine: sm, Cluster: cluster, Machine: machine}.Leaving(now)
}
