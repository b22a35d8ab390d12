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
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync/common"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

// options are the settings of an Application that decide how its objects are compared and applied.
type options struct {
	serverSideDiff, includeMutationWebhook, serverSideApply bool
}

// readOptions reads the compare options and the sync options from the manifest of an Application.
func readOptions(applicationFile string) (options, error) {
	data, err := os.ReadFile(applicationFile)
	if err != nil {
		return options{}, err
	}
	var app struct {
		Metadata metav1.ObjectMeta
		Spec     struct {
			SyncPolicy struct{ SyncOptions []string }
		}
	}
	if err := yaml.Unmarshal(data, &app); err != nil {
		return options{}, fmt.Errorf("reading the Application: %w", err)
	}

	compareOptions := strings.Split(app.Metadata.Annotations["argocd.argoproj.io/compare-options"], ",")
	return options{
		serverSideDiff:         slices.Contains(compareOptions, "ServerSideDiff=true"),
		includeMutationWebhook: slices.Contains(compareOptions, "IncludeMutationWebhook=true"),
		serverSideApply:        slices.Contains(app.Spec.SyncPolicy.SyncOptions, common.SyncOptionServerSideApply),
	}, nil
}
