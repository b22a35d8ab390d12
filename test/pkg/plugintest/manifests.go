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

package plugintest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/onsi/gomega"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/doctest"
)

// WriteFile writes YAML documents to a temporary file, and returns its path.
func WriteFile(t *testing.T, documents ...string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "written.yaml")
	gomega.NewWithT(t).Expect(os.WriteFile(file, []byte(strings.Join(documents, "\n---\n")), 0o600)).To(gomega.Succeed())
	return file
}

// BatchWorkerFile writes the documented ScheduledMachine batch-worker to a file.
func BatchWorkerFile(t *testing.T) string {
	t.Helper()
	page, err := doctest.Read("docs/kind.md")
	folder := t.TempDir()
	if err == nil {
		err = page.Save(folder)
	}
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(folder, "batch-worker.yaml")
}

// NightlyManifest is a ScheduledPool and a SharedSchedule that run the pools of Clusters with the label env=dev only
// from 07:00 to 19:00 on weekdays. The pools are off for 108 of a week's 168 hours.
const NightlyManifest = `
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledPool
metadata: {name: nightly}
spec:
  clusterSelector: {matchLabels: {env: dev}}
  poolSelector: {matchExpressions: [{key: always-on, operator: DoesNotExist}]}
  schedule: {ref: {name: days}}
  outside: {replicas: 0}
  nodeDrainTimeout: 10m
---
apiVersion: 5spot.finos.org/v1alpha1
kind: SharedSchedule
metadata: {name: days}
spec: {windows: [{days: [mon-fri], start: "07:00", end: "19:00"}]}
`
