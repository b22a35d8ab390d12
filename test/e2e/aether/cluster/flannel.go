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

package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/5spot/cluster-api-addon-provider-5spot/hack/pkg/release"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/controlplane"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/nodes"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/images"
)

// StartWithFlannel is like Start, but also installs flannel from its upstream manifest. Nodes start without a CNI
// configuration.
func StartWithFlannel(ctx context.Context, options controlplane.Options) (*Cluster, error) {
	// The CIDR must match flannel's manifest. flannel reads each node's subnet from spec.podCIDR.
	options.ControllerManagerArgs = append([]string{"--allocate-node-cidrs", "--cluster-cidr=10.244.0.0/16"}, options.ControllerManagerArgs...)
	c, err := Start(ctx, options)
	if err != nil {
		return nil, err
	}
	if err := c.installFlannel(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("installing flannel: %w", err), c.Stop())
	}
	return c, nil
}

// FlannelDaemonSet returns an object with the namespace and name of flannel's DaemonSet.
func FlannelDaemonSet() *appsv1.DaemonSet {
	return &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Namespace: "kube-flannel", Name: "kube-flannel-ds"}}
}

// WithTaints returns an option for AddNode that replaces Aether's startup taint with the given taints.
func WithTaints(taints ...corev1.Taint) func(*nodes.Options) {
	return func(o *nodes.Options) { o.Taints = taints }
}

func (c *Cluster) installFlannel(ctx context.Context) error {
	built, err := images.BuildFlannel(ctx, c.options.Out)
	if err != nil {
		return err
	}
	files, err := images.Write(c.work.Path(), []images.Built{built})
	if err != nil {
		return err
	}
	c.images = append(c.images, files...)
	c.flannel = true

	root, err := binaries.Repository()
	if err != nil {
		return err
	}
	module := filepath.Join(root, "hack/flannel")
	_, sources, err := release.FindModule(ctx, module, "github.com/flannel-io/flannel")
	if err != nil {
		return err
	}
	for _, file := range []string{filepath.Join(module, "kustomization.yaml"), filepath.Join(sources, "Documentation/kube-flannel.yml")} {
		data, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if _, err := c.work.WriteFile(filepath.Base(file), data); err != nil {
			return err
		}
	}
	return c.apply(ctx, c.work.Path())
}
