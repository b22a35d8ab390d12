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

package check

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

const requestTimeout = 30 * time.Second

// kind is a kind of object and its resource.
type kind struct {
	name     string
	resource schema.GroupVersionResource
}

var (
	ourAPI     = schema.GroupVersion{Group: "5spot.finos.org", Version: "v1alpha1"}
	clusterAPI = schema.GroupVersion{Group: "cluster.x-k8s.io", Version: "v1beta2"}
	coreAPI    = schema.GroupVersion{Version: "v1"}

	scheduledMachineKind  = kind{"ScheduledMachine", ourAPI.WithResource("scheduledmachines")}
	scheduledPoolKind     = kind{"ScheduledPool", ourAPI.WithResource("scheduledpools")}
	bookingKind           = kind{"Booking", ourAPI.WithResource("bookings")}
	overrideKind          = kind{"ScheduleOverride", ourAPI.WithResource("scheduleoverrides")}
	clusterKind           = kind{"Cluster", clusterAPI.WithResource("clusters")}
	machineDeploymentKind = kind{"MachineDeployment", clusterAPI.WithResource("machinedeployments")}
	machineKind           = kind{"Machine", clusterAPI.WithResource("machines")}
	secretKind            = kind{"Secret", coreAPI.WithResource("secrets")}
	nodeKind              = kind{"Node", coreAPI.WithResource("nodes")}
)

// fields is part of an unstructured object.
type fields = map[string]any

// text returns a string field, or "" if the object does not have it.
func text(object fields, path ...string) string {
	value, _, _ := unstructured.NestedString(object, path...)
	return value
}

// items returns the objects in a list field.
func items(object fields, path ...string) []fields {
	list, _, _ := unstructured.NestedSlice(object, path...)
	var result []fields
	for _, item := range list {
		value, isObject := item.(fields)
		if isObject {
			result = append(result, value)
		}
	}
	return result
}

// cluster reads and writes the objects of one namespace, or cluster-scoped objects if namespace is empty.
type cluster struct {
	namespace string
	objects   dynamic.Interface
	metadata  metadata.Interface
	discovery discovery.DiscoveryInterface
}

func connect(config *rest.Config, namespace string) (*cluster, error) {
	config = rest.CopyConfig(config)
	config.Timeout = requestTimeout
	config.QPS = 50
	config.Burst = 100
	config.WarningHandler = rest.NoWarnings{}
	c := &cluster{namespace: namespace}
	var err error
	c.objects, err = dynamic.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	c.metadata, err = metadata.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	c.discovery, err = discovery.NewDiscoveryClientForConfig(config)
	return c, err
}

func (c *cluster) client(k kind) dynamic.ResourceInterface {
	return c.objects.Resource(k.resource).Namespace(c.namespace)
}

func (c *cluster) get(ctx context.Context, k kind, name string) (*unstructured.Unstructured, error) {
	object, err := c.client(k).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return nil, fmt.Errorf("reading %s %s: %w", k.name, name, err)
	}
	return object, nil
}

func (c *cluster) list(ctx context.Context, k kind, selector string) ([]unstructured.Unstructured, error) {
	list, err := c.client(k).List(ctx, metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		return nil, fmt.Errorf("listing %ss: %w", k.name, err)
	}
	return list.Items, nil
}

// names lists the names of all objects of a kind, without reading the contents of Secrets.
func (c *cluster) names(ctx context.Context, k kind) ([]string, error) {
	list, err := c.metadata.Resource(k.resource).Namespace(c.namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("listing %ss: %w", k.name, err)
	}
	var names []string
	for _, item := range list.Items {
		names = append(names, item.Name)
	}
	return names, nil
}

// patch sends a merge patch, in which nil removes a field.
func (c *cluster) patch(ctx context.Context, k kind, name string, change fields) error {
	data, err := json.Marshal(change)
	if err != nil {
		return err
	}
	_, err = c.client(k).Patch(ctx, name, types.MergePatchType, data, metav1.PatchOptions{})
	if err != nil {
		return fmt.Errorf("changing %s %s: %w", k.name, name, err)
	}
	return nil
}

func (c *cluster) userName(ctx context.Context) (string, error) {
	version := schema.GroupVersion{Group: "authentication.k8s.io", Version: "v1"}
	request := &unstructured.Unstructured{}
	request.SetGroupVersionKind(version.WithKind("SelfSubjectReview"))
	review, err := c.objects.Resource(version.WithResource("selfsubjectreviews")).Create(ctx, request, metav1.CreateOptions{})
	if err != nil {
		return "", fmt.Errorf("reading your user name: %w", err)
	}
	return text(review.Object, "status", "userInfo", "username"), nil
}

func (r *Run) connectToWorkload(ctx context.Context) (*cluster, error) {
	const remedy = "pass a kubeconfig that works from here, with --workload-kubeconfig or as WorkloadClusterProxy"
	name := r.source.cluster.GetName()
	config, err := r.workloadConfig(ctx)
	if err != nil {
		return nil, fmt.Errorf("cannot get the kubeconfig of Cluster %s: %w; %s", name, err, remedy)
	}
	workload, err := connect(config, "")
	if err == nil {
		_, err = workload.names(ctx, nodeKind)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the Nodes of Cluster %s: %w; %s", name, err, remedy)
	}
	return workload, nil
}

func (r *Run) workloadConfig(ctx context.Context) (*rest.Config, error) {
	if r.options.Workload != nil {
		return r.options.Workload, nil
	}
	secret, err := r.management.get(ctx, secretKind, r.source.cluster.GetName()+"-kubeconfig")
	if err != nil {
		return nil, err
	}
	data, err := base64.StdEncoding.DecodeString(text(secret.Object, "data", "value"))
	if err != nil {
		return nil, err
	}
	file, err := clientcmd.Load(data)
	if err != nil {
		// The parser's error can quote the Secret.
		return nil, fmt.Errorf("the Secret %s holds no valid kubeconfig", secret.GetName())
	}
	// Reject exec plugins and credential files. They would let the author of the Secret run commands or read files on this host.
	for _, user := range file.AuthInfos {
		files := user.TokenFile + user.ClientKey + user.ClientCertificate
		if user.Exec != nil || files != "" {
			return nil, fmt.Errorf("the kubeconfig in Secret %s runs a command or reads a local file", secret.GetName())
		}
	}
	return clientcmd.NewDefaultClientConfig(*file, &clientcmd.ConfigOverrides{}).ClientConfig()
}
