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
	"encoding/json"
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/agent"
	"github.com/5spot/cluster-api-addon-provider-5spot/agent/manifests"
	v1alpha1 "github.com/5spot/cluster-api-addon-provider-5spot/api/v1alpha1"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/gate"
)

// Names in the manifests, and that of the volume which Clean adds.
const (
	installerName = "cni-install"
	confVolume    = "cni-conf"
	binVolume     = "cni-bin"
	rootVolume    = "node-root"
)

// part is one of a strategic merge patch. What is left out stays as it is.
type jsonObject = map[string]any

// fields are the fields of a spec as patches.
func fieldPatches(spec v1alpha1.AetherSpec) []v1alpha1.Patch {
	return []v1alpha1.Patch{
		workloadPatch("DaemonSet", agent.Name, agentSpecPatch(spec)),
		workloadPatch("Deployment", agent.GuardName, guardSpecPatch(spec)),
	}
}

func workloadPatch(kind, name string, spec jsonObject) v1alpha1.Patch {
	text, err := json.Marshal(jsonObject{
		"apiVersion": "apps/v1", "kind": kind, "metadata": jsonObject{"namespace": agent.Namespace, "name": name}, "spec": spec,
	})
	if err != nil {
		panic(err) // Maps, strings, and types that were read from JSON.
	}
	return v1alpha1.Patch{Patch: string(text)}
}

func agentSpecPatch(spec v1alpha1.AetherSpec) jsonObject {
	image := imageOr(spec.Images.Agent, agent.Name)
	installer := jsonObject{"name": installerName, "image": image}
	container := jsonObject{"name": agent.Name, "image": image}
	pod := jsonObject{"initContainers": []jsonObject{installer}, "containers": []jsonObject{container}}
	var args []string
	if r := spec.Agent.ConflistReassert; r != nil && !*r {
		args = append(args, "--cni-conflist-reassert=false")
	}
	if port := spec.Agent.MetricsPort; port != 0 {
		args = append(args, fmt.Sprintf("--metrics-bind-address=:%d", port))
	}
	if args != nil {
		container["args"] = args
	}
	if r := spec.Agent.Resources; r != nil {
		container["resources"] = replaceResources(r)
	}
	if t := spec.Agent.Tolerations; t != nil {
		pod["tolerations"] = append([]corev1.Toleration{{Key: gate.TaintKey, Operator: corev1.TolerationOpExists}}, t...)
	}
	var volumes, env []jsonObject
	// In one order always: another one would be another DaemonSet, and a roll of all agents.
	for _, v := range []struct{ name, variable, dir string }{
		{confVolume, agent.ConfDirVariable, spec.Agent.CNIConfDir}, {binVolume, agent.BinDirVariable, spec.Agent.CNIBinDir},
	} {
		if v.dir != "" {
			volumes = append(volumes, jsonObject{"name": v.name, "hostPath": jsonObject{"path": v.dir}})
			env = append(env, jsonObject{"name": v.variable, "value": v.dir}) // So they can name it.
		}
	}
	if volumes != nil {
		pod["volumes"], installer["env"] = volumes, env
	}
	if port := spec.Agent.HealthPort; port != 0 {
		// No argument: what uninstalls has its own, and is probed as well.
		env = append(env, jsonObject{"name": "HEALTH_PORT", "value": strconv.Itoa(int(port))})
		probe := jsonObject{"httpGet": jsonObject{"port": port}}
		container["readinessProbe"], container["livenessProbe"] = probe, probe
	}
	if env != nil {
		container["env"] = env
	}
	return jsonObject{"template": jsonObject{"spec": pod}}
}

// FoldersOf are those of the nodes that a DaemonSet of agents uses, whoever chose them.
func FoldersOf(ds *appsv1.DaemonSet) agent.Folders {
	paths := map[string]string{}
	for _, v := range ds.Spec.Template.Spec.Volumes {
		if v.HostPath != nil {
			paths[v.Name] = v.HostPath.Path
		}
	}
	return agent.Folders{Conf: paths[confVolume], Bin: paths[binVolume]}
}

func guardSpecPatch(spec v1alpha1.AetherSpec) jsonObject {
	container := jsonObject{"name": agent.GuardName, "image": imageOr(spec.Images.Guard, agent.GuardName)}
	if r := spec.Guard.Resources; r != nil {
		container["resources"] = replaceResources(r)
	}
	if n := spec.Guard.MaxClosed; n != nil {
		container["args"] = []string{"--max-closed=" + n.String()}
	}
	deployment := jsonObject{"template": jsonObject{"spec": jsonObject{"containers": []jsonObject{container}}}}
	if n := spec.Guard.Replicas; n != nil {
		deployment["replicas"] = *n
	}
	return deployment
}

func imageOr(image, name string) string {
	return cmp.Or(image, manifests.Source+"/"+name+":"+manifests.Version)
}

// replace has resources take the place of the whole, where a patch would merge them.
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
