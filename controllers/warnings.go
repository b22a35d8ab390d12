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

package controllers

import (
	"context"
	"strings"

	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// machineFinalizerWarning is part of the API server's warning about each new Machine. Cluster API has chosen the
// name of that finalizer, so no user can act on it.
const machineFinalizerWarning = `"` + clusterv1.MachineFinalizer + `": prefer a domain-qualified finalizer name`

// newClient returns a client that logs all other warnings of the API server, unless the config has its own handler.
func newClient(config *rest.Config, options client.Options) (client.Client, error) {
	if config.WarningHandler == nil && config.WarningHandlerWithContext == nil {
		config = rest.CopyConfig(config)
		config.WarningHandlerWithContext = warningFilter{log.NewKubeAPIWarningLogger(log.KubeAPIWarningLoggerOptions{})}
	}
	return client.New(config, options)
}

type warningFilter struct {
	next rest.WarningHandlerWithContext
}

func (f warningFilter) HandleWarningHeaderWithContext(ctx context.Context, code int, agent, text string) {
	if !strings.Contains(text, machineFinalizerWarning) {
		f.next.HandleWarningHeaderWithContext(ctx, code, agent, text)
	}
}
