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

package aether

import (
	"cmp"
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	containerutil "sigs.k8s.io/cluster-api/util/container"

	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/aether/names"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/kube/codec"
)

// Container and volume names in the agent DaemonSet. Only WithCleanupDirs adds rootVolume.
const (
	installerName = "cni-install"
	confVolume    = "cni-conf"
	binVolume     = "cni-bin"
	rootVolume    = "node-root"
)

// jsonObject is a fragment of a strategic merge patch or of an unstructured object.
type jsonObject = map[string]any

// fieldPatches converts the fields of spec into patches for the agent DaemonSet and the guard Deployment.
func (r *Renderer) fieldPatches(spec v1alpha1.AetherSpec) []v1alpha1.Patch {
	return []v1alpha1.Patch{
		workloadPatch("DaemonSet", names.Agent, r.agentSpecPatch(spec)),
		workloadPatch("Deployment", names.Guard, r.guardSpecPatch(spec)),
	}
}

func workloadPatch(kind, name string, spec jsonObject) v1alpha1.Patch {
	text := codec.Encode(jsonObject{
		"apiVersion": "apps/v1", "kind": kind, "metadata": jsonObject{"namespace": names.Namespace, "name": name}, "spec": spec,
	})
	return v1alpha1.Patch{Patch: text}
}

func (r *Renderer) agentSpecPatch(spec v1alpha1.AetherSpec) jsonObject {
	image := r.imageOrDefault(spec.Images.Agent, names.Agent)
	installer := jsonObject{"name": installerName, "image": image}
	container := jsonObject{"name": names.Agent, "image": image}
	pod := jsonObject{"initContainers": []jsonObject{installer}, "containers": []jsonObject{container}}
	var args []string
	if reassert := spec.Agent.ConflistReassert; reassert != nil && !*reassert {
		args = append(args, "--cni-conflist-reassert=false")
	}
	if port := spec.Agent.MetricsPort; port != 0 {
		args = append(args, fmt.Sprintf("--metrics-bind-address=:%d", port))
	}
	if args != nil {
		container["args"] = args
	}
	if resources := spec.Agent.Resources; resources != nil {
		container["resources"] = replaceResources(resources)
	}
	if t := spec.Agent.Tolerations; t != nil {
		pod["tolerations"] = append([]corev1.Toleration{{Key: names.TaintKey, Operator: corev1.TolerationOpExists}}, t...)
	}

	var volumes, env []jsonObject
	// Keep the order fixed. A different order would change the Pod template and restart all agents.
	for _, v := range []struct{ name, variable, dir string }{
		{confVolume, names.ConfDirVariable, spec.Agent.CNIConfDir}, {binVolume, names.BinDirVariable, spec.Agent.CNIBinDir},
	} {
		if v.dir != "" {
			volumes = append(volumes, jsonObject{"name": v.name, "hostPath": jsonObject{"path": v.dir}})
			env = append(env, jsonObject{"name": v.variable, "value": v.dir}) // Lets the agent show the host's path, not the mount path, in messages.
		}
	}

	if volumes != nil {
		pod["volumes"] = volumes
		installer["env"] = env
	}
	if port := spec.Agent.HealthPort; port != 0 {
		// Pass the health port as an environment variable. The uninstall overlay replaces the container's
		// arguments, so a flag would be lost and the probes would check the wrong port.
		env = append(env, jsonObject{"name": "HEALTH_PORT", "value": strconv.Itoa(int(port))})
		probe := jsonObject{"httpGet": jsonObject{"port": port}}
		container["readinessProbe"], container["livenessProbe"] = probe, probe
	}

	container["env"] = append(env, jsonObject{"name": names.ManagedVariable, "value": "true"})
	return jsonObject{"template": jsonObject{"spec": pod}}
}

// CNIDirs returns the host CNI directories that the agent DaemonSet mounts, whether they come from
// a default, a field or a patch.
func CNIDirs(ds *appsv1.DaemonSet) names.Folders {
	paths := map[string]string{}
	for _, v := range ds.Spec.Template.Spec.Volumes {
		if v.HostPath != nil {
			paths[v.Name] = v.HostPath.Path
		}
	}
	return names.Folders{Conf: paths[confVolume], Bin: paths[binVolume]}
}

func (r *Renderer) guardSpecPatch(spec v1alpha1.AetherSpec) jsonObject {
	container := jsonObject{"name": names.Guard, "image": r.imageOrDefault(spec.Images.Guard, names.Guard)}
	if resources := spec.Guard.Resources; resources != nil {
		container["resources"] = replaceResources(resources)
	}
	if n := spec.Guard.MaxClosed; n != nil {
		container["args"] = []string{"--max-closed=" + n.String()}
	}

	pod := jsonObject{"containers": []jsonObject{container}}
	if extra := spec.Guard.Tolerations; extra != nil {
		// A strategic merge patch replaces the whole list, so repeat the tolerations of guard.yaml.
		pod["tolerations"] = append([]corev1.Toleration{
			{Key: names.TaintKey, Operator: corev1.TolerationOpExists},
			{Key: "node-role.kubernetes.io/control-plane", Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule},
		}, *extra...)
	}

	deployment := jsonObject{"template": jsonObject{"spec": pod}}
	if n := spec.Guard.Replicas; n != nil {
		deployment["replicas"] = *n
	}
	return deployment
}

func (r *Renderer) imageOrDefault(image, name string) string {
	released := containerutil.Image{Repository: r.registry, Name: name, Tag: r.tag, Digest: r.digests[name]}
	return cmp.Or(image, released.String())
}

// replaceResources returns a patch fragment that replaces a container's resources instead of merging them.
func replaceResources(r *corev1.ResourceRequirements) jsonObject {
	content := jsonObject{"$patch": "replace"}
	if r.Requests != nil {
		content["requests"] = r.Requests
	}
	if r.Limits != nil {
		content["limits"] = r.Limits
	}
	if r.Claims != nil {
		content["claims"] = r.Claims
	}
	return content
}
