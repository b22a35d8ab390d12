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

package inputs

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/taints"
)

// MaxTimeout is the maximum for the grace period and the other durations in a ScheduledMachine spec.
const MaxTimeout = 24 * time.Hour

var (
	clusterNamePattern = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]*$`)
	durationPattern    = regexp.MustCompile(`^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$`)
	versionPattern     = regexp.MustCompile(`^v?(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(-[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$`)
	kindPattern        = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*$`)
	// otherRolePattern matches the kinds that providers have for other roles. The admission policy has the same pattern.
	otherRolePattern = regexp.MustCompile(`(Cluster|ControlPlane|MachinePool)(Template)?$`)
)

// reservedKeyPrefixes lists the label and annotation key prefixes that a spec may not set on the objects that the
// controller creates. Kubernetes, Cluster API and this provider use these keys to identify and track objects. The
// admission policy contains the same list.
var reservedKeyPrefixes = []string{
	"kubernetes.io/", "k8s.io/", "cluster.x-k8s.io/",
	v1alpha1.ScheduledMachineLabel, v1alpha1.SourceHashAnnotation, v1alpha1.AppliedTaintsAnnotation, v1alpha1.ShutdownSinceAnnotation,
	v1alpha1.FromPoolAnnotation,
}

// Validate repeats the admission checks for a ScheduledMachine, in case the installed CRD or admission policy is
// outdated or missing. Each error names the field and explains how to fix it.
func Validate(sm *v1alpha1.ScheduledMachine) field.ErrorList {
	_, errs := Objects{ScheduledMachine: sm}.Plan()
	return errs
}

// validateLifecycleFields checks the fields, other than the schedule, that determine when and how a Machine is
// deleted. If one of them is invalid, the Machine is left running.
func (o Objects) validateLifecycleFields() field.ErrorList {
	spec, root := o.ScheduledMachine.Spec, field.NewPath("spec")
	var errs field.ErrorList
	if len(spec.ClusterName) > 63 || !clusterNamePattern.MatchString(spec.ClusterName) {
		errs = append(errs, field.Invalid(root.Child("clusterName"), spec.ClusterName,
			"must be the name of a Cluster: 1 to 63 letters, digits, '.', '_' or '-', beginning with a letter or digit"))
	}
	if o.Machine != nil && o.Machine.Spec.ClusterName != spec.ClusterName {
		errs = append(errs, field.Invalid(root.Child("clusterName"), spec.ClusterName,
			fmt.Sprintf("clusterName was %s and cannot be changed: delete this ScheduledMachine and create another for the other Cluster", o.Machine.Spec.ClusterName)))
	}

	errs = append(errs, validateDuration(root.Child("gracefulShutdownTimeout"), spec.GracefulShutdownTimeout)...)
	errs = append(errs, validateDuration(root.Child("nodeDrainTimeout"), spec.NodeDrainTimeout)...)
	errs = append(errs, validateDuration(root.Child("nodeVolumeDetachTimeout"), spec.NodeVolumeDetachTimeout)...)
	errs = append(errs, validateEarly(root.Child("startEarly"), spec.StartEarly)...)
	return errs
}

// validateMachineFields checks the fields that describe the Machine and its Node. An error in one of them prevents
// the creation of a Machine, but not its scheduled deletion.
func (o Objects) validateMachineFields() field.ErrorList {
	spec, root := o.ScheduledMachine.Spec, field.NewPath("spec")
	errs := ValidateSources(spec)
	if from := spec.TemplatesFrom; from != nil {
		path := root.Child("templatesFrom", "machineDeployment")
		if from.MachineDeployment == "" {
			errs = append(errs, field.Required(path, "the name of a MachineDeployment is required"))
		}
		errs = append(errs, validatePoolName(path, from.MachineDeployment)...)
	}
	if t := spec.MachineTemplate; t != nil {
		errs = append(errs, validateMetadata(root.Child("machineTemplate"), t.Labels, t.Annotations)...)
	}
	if spec.Version != "" && !versionPattern.MatchString(spec.Version) {
		errs = append(errs, field.Invalid(root.Child("version"), spec.Version, "must be a Kubernetes version, such as v1.36.4"))
	}
	if p := spec.Priority; p != nil && (*p < 0 || *p > 255) {
		errs = append(errs, field.Invalid(root.Child("priority"), *p, "must be a number from 0 to 255"))
	}
	return append(errs, taints.Validate(spec.NodeTaints, root.Child("nodeTaints"))...)
}

func validateDuration(path *field.Path, value string) field.ErrorList {
	if _, valid := parseDuration(value); valid || value == "" { // An empty value selects the default.
		return nil
	}
	return field.ErrorList{field.Invalid(path, value, "must be a duration of at most 24h in hours, minutes and seconds, such as 30s, 5m or 1h30m")}
}

// parseDuration parses a duration field of the spec. It returns 0 and false if the value is malformed or exceeds
// MaxTimeout.
func parseDuration(value string) (time.Duration, bool) {
	d, err := time.ParseDuration(value)
	if err != nil || !durationPattern.MatchString(value) || d > MaxTimeout {
		return 0, false
	}
	return d, true
}

// ValidateSources checks the fields from which the bootstrap and infrastructure objects are created.
func ValidateSources(spec v1alpha1.ScheduledMachineSpec) field.ErrorList {
	hasPool := spec.TemplatesFrom != nil
	return slices.Concat(
		validateChild("bootstrap", "infrastructure", spec.BootstrapSpec, spec.BootstrapRef, hasPool),
		validateChild("infrastructure", "bootstrap", spec.InfrastructureSpec, spec.InfrastructureRef, hasPool))
}

// validateChild checks the embedded object or template reference for one provider role, "bootstrap" or
// "infrastructure".
func validateChild(role, otherRole string, embedded *v1alpha1.EmbeddedObject, template *v1alpha1.TemplateReference, hasPool bool) field.ErrorList {
	specPath := field.NewPath("spec", role+"Spec")
	refPath := field.NewPath("spec", role+"Ref")
	switch {
	case embedded == nil && template == nil && hasPool:
		return nil
	case embedded == nil && template == nil:
		return field.ErrorList{field.Required(specPath, "set exactly one of "+role+"Spec and "+role+"Ref, or set templatesFrom instead")}
	case embedded != nil && template != nil:
		return field.ErrorList{field.Forbidden(refPath, "set exactly one of "+role+"Spec and "+role+"Ref")}
	case template != nil:
		errs := validateGroup(refPath.Child("apiGroup"), template.APIGroup, otherRole)
		if !kindPattern.MatchString(template.Kind) || !strings.HasSuffix(template.Kind, clusterv1.TemplateSuffix) {
			errs = append(errs, field.Invalid(refPath.Child("kind"), template.Kind, "the kind must be in CamelCase and end in Template, such as KubeadmConfigTemplate"))
		}
		errs = append(errs, validateRole(refPath.Child("kind"), template.Kind)...)
		if template.Name == "" {
			errs = append(errs, field.Required(refPath.Child("name"), "the name of the template is required"))
		} else if problems := apivalidation.NameIsDNSSubdomain(template.Name, false); len(problems) > 0 {
			errs = append(errs, field.Invalid(refPath.Child("name"), template.Name,
				"must be the name of a template in this namespace: lower case letters, digits, '-' or '.', beginning and ending with a letter or digit"))
		}
		return errs
	}

	var errs field.ErrorList
	gv, err := schema.ParseGroupVersion(embedded.APIVersion)
	if err != nil || gv.Version == "" {
		errs = append(errs, field.Invalid(specPath.Child("apiVersion"), embedded.APIVersion, "must be group/version, such as "+role+".cluster.x-k8s.io/v1beta2"))
	} else {
		errs = append(errs, validateGroup(specPath.Child("apiVersion"), gv.Group, otherRole)...)
	}
	if !kindPattern.MatchString(embedded.Kind) {
		errs = append(errs, field.Invalid(specPath.Child("kind"), embedded.Kind, "must be a kind in CamelCase, such as KubeadmConfig"))
	}

	errs = append(errs, validateRole(specPath.Child("kind"), embedded.Kind)...)
	if raw := embedded.Spec.Raw; len(raw) > 0 {
		var object map[string]any
		if json.Unmarshal(raw, &object) != nil {
			// Omit the value from the error, because a provider's spec may contain secrets.
			errs = append(errs, field.Invalid(specPath.Child("spec"), "<not shown>", "must be an object"))
		}
	}
	if m := embedded.Metadata; m != nil {
		errs = append(errs, validateMetadata(specPath.Child("metadata"), m.Labels, m.Annotations)...)
	}
	return errs
}

func validateRole(path *field.Path, kind string) field.ErrorList {
	if HasOtherRole(kind) {
		return field.ErrorList{field.Invalid(path, kind, "this kind describes a cluster, a control plane or a MachinePool: use the provider's kind for one Machine")}
	}
	return nil
}

// HasOtherRole reports whether a kind describes a cluster, a control plane or a MachinePool, or is the template of one.
func HasOtherRole(kind string) bool { return otherRolePattern.MatchString(kind) }

func validateGroup(path *field.Path, group, otherRole string) field.ErrorList {
	if advice := ValidateProviderGroup(group, otherRole); advice != "" {
		return field.ErrorList{field.Invalid(path, group, advice)}
	}
	return nil
}

// ValidateProviderGroup returns an error message if group cannot be the API group of a bootstrap or infrastructure
// object, and "" otherwise. It rejects the groups of Kubernetes, core Cluster API and this provider. To
// detect swapped fields, it also rejects groups that begin with otherRole, which is "infrastructure" for a
// bootstrap object and vice versa.
func ValidateProviderGroup(group, otherRole string) string {
	switch {
	case !strings.Contains(group, ".") || group == "k8s.io" || strings.HasSuffix(group, ".k8s.io"):
		return "built-in Kubernetes kinds are not allowed; use the API group of a Cluster API provider"
	case group == clusterv1.GroupVersion.Group || group == v1alpha1.GroupVersion.Group:
		return "this API group has no bootstrap or infrastructure kinds; use the API group of a Cluster API provider"
	case strings.HasPrefix(group, otherRole+"."):
		return "this API group belongs to " + otherRole + " providers; check that the bootstrap and infrastructure fields are not swapped"
	default:
		return ""
	}
}

func validateMetadata(path *field.Path, labels, annotations map[string]string) field.ErrorList {
	errs := metav1validation.ValidateLabels(labels, path.Child("labels"))
	errs = append(errs, apivalidation.ValidateAnnotations(annotations, path.Child("annotations"))...)
	for name, m := range map[string]map[string]string{"labels": labels, "annotations": annotations} {
		for key := range m {
			if slices.ContainsFunc(reservedKeyPrefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) }) {
				errs = append(errs, field.Invalid(path.Child(name).Key(key), key,
					"this key is reserved: use a key without a prefix, or with a domain of your own, such as example.com/team"))
			}
		}
	}

	slices.SortFunc(errs, func(a, b *field.Error) int { return strings.Compare(a.Error(), b.Error()) })
	return errs
}
