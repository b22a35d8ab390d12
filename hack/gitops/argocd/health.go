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

package main

import (
	"encoding/json"
	"os"

	"github.com/argoproj/argo-cd/gitops-engine/pkg/health"
	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	luajson "layeh.com/gopher-json"
	"sigs.k8s.io/yaml"
)

// checks holds the data of the ConfigMap argocd-cm, which includes a Lua health check for each kind.
type checks map[string]string

func readChecks(settings string) (checks, error) {
	data, err := os.ReadFile(settings)
	if err != nil {
		return nil, err
	}
	var configMap struct{ Data checks }
	err = yaml.Unmarshal(data, &configMap)
	return configMap.Data, err
}

// GetResourceHealth returns nil if the kind has no script.
func (c checks) GetResourceHealth(o *unstructured.Unstructured) (*health.HealthStatus, error) {
	script, known := c["resource.customizations.health."+o.GroupVersionKind().Group+"_"+o.GetKind()]
	if !known {
		return nil, nil
	}
	data, err := o.MarshalJSON()
	if err != nil {
		return nil, err
	}
	state := lua.NewState()
	defer state.Close()
	object, err := luajson.Decode(state, data)
	if err != nil {
		return nil, err
	}
	state.SetGlobal("obj", object)
	if err := state.DoString(script); err != nil {
		return nil, err
	}
	if data, err = luajson.Encode(state.Get(-1)); err != nil {
		return nil, err
	}
	is := &health.HealthStatus{}
	return is, json.Unmarshal(data, is)
}
