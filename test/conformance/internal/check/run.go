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

// Package check has the steps that the Ginkgo spec and the command share. It uses only unstructured objects, so
// that it works with the versions of Cluster API and controller-runtime that its caller has chosen.
package check

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/client-go/rest"
)

// DefaultTimeout equals the manager's deadline for a new Node.
const DefaultTimeout = 20 * time.Minute

// Options configures a run. Only Kubeconfig, Context and Workload are optional.
type Options struct {
	// Management is the management cluster.
	Management *rest.Config
	// Kubeconfig and Context name the source of Management, for the commands in messages.
	Kubeconfig, Context string
	// Workload is the workload cluster. By default, it is read from the Cluster's kubeconfig Secret.
	Workload *rest.Config
	// Namespace and MachineDeployment name the pool whose templates are used.
	Namespace, MachineDeployment string
	// Timeout limits each wait in a step. CleanUpTimeout limits the cleanup.
	Timeout time.Duration
	// Progress receives one line at a time.
	Progress func(line string)
}

// Run is one run of the steps.
type Run struct {
	options    Options
	management *cluster
	workload   *cluster
	source     source
	// user is the name under which the run creates Bookings and ScheduleOverrides.
	user string
	// name is the name of the run's objects. It is random, so no other object has it as part of its name.
	name string
	// seen holds the last known state of each Machine of the run, including the deleted ones.
	seen map[types.UID]*unstructured.Unstructured
	// machineOfNode holds the UID of the Machine for which each Node was first tainted, by the UID of the Node.
	machineOfNode map[types.UID]types.UID
	// lastReadiness is the last condition that was printed.
	lastReadiness string
}

// Prepare checks the input, and that the run would not interfere with other schedules. It changes nothing.
func Prepare(ctx context.Context, options Options) (*Run, error) {
	r := &Run{
		options:       options,
		name:          "conformance-" + rand.String(5),
		seen:          map[types.UID]*unstructured.Unstructured{},
		machineOfNode: map[types.UID]types.UID{},
	}
	options.Progress("Connecting to the management cluster at " + options.Management.Host)
	var err error
	r.management, err = connect(options.Management, options.Namespace)
	if err != nil {
		return nil, fmt.Errorf("connecting to the management cluster: %w", err)
	}
	r.source, err = readSource(ctx, r.management, options.MachineDeployment)
	if err != nil {
		return nil, err
	}
	if err := r.checkOtherSchedules(ctx); err != nil {
		return nil, err
	}
	if err := r.checkOtherBookings(ctx); err != nil {
		return nil, err
	}
	r.user, err = r.management.userName(ctx)
	if err != nil {
		return nil, err
	}
	r.workload, err = r.connectToWorkload(ctx)
	if err != nil {
		return nil, err
	}
	r.printf("Using %s and %s in Cluster %s/%s", r.source.infrastructure, r.source.bootstrap, options.Namespace, r.source.cluster.GetName())
	r.printf("The objects of this run have the label %s", r.selector())
	return r, nil
}

func (r *Run) printf(format string, args ...any) {
	r.options.Progress(fmt.Sprintf(format, args...))
}
