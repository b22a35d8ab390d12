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
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/explain"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/live"
	"github.com/5spot/cluster-api-addon-provider-5spot/cmd/kubectl-5spot/preview"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/schedule/inputs"
)

func (p plugin) previewCommand() *cobra.Command {
	var files []string
	var at, output string
	var weeks int
	cmd := &cobra.Command{
		Use:   "preview (-f FILE [NAME] | NAME)",
		Short: "Show when a ScheduledMachine will run, which objects it creates and which taints it applies",
		Long: "Show a calendar of when a ScheduledMachine will run, in the schedule's time zone and in UTC. The preview also lists\n" +
			"the objects it creates, the taints it applies, and any conflicts with the taints on its current Node.\n\n" +
			"With -f, preview a manifest without applying it. This also works without a cluster; the output then lists the\n" +
			"checks that were skipped. For a SharedSchedule, only the calendar is shown.",
		Example: `  # Preview a manifest before applying it
  kubectl 5spot preview -f machine.yaml

  # Include a SharedSchedule from another file
  kubectl 5spot preview -f machine.yaml -f holidays.yaml

  # Save four weeks around a daylight saving time change as an HTML page
  kubectl 5spot preview batch-worker --at 2026-10-12 --weeks 4 -o html > calendar.html`,
		RunE: func(cmd *cobra.Command, args []string) error {
			write, hasWriter := outputWriters[output]
			if !hasWriter && output != "" {
				return fmt.Errorf("unsupported output format %q: use -o json or -o html, or omit the flag for text", output)
			}
			ref, err := parsePreviewArgs(args)
			if err != nil {
				return err
			}
			var result *preview.Preview
			switch {
			case len(files) > 0:
				result, err = p.previewFiles(cmd.Context(), files, ref, at, weeks)
			case ref.name != "":
				result, err = p.previewLive(cmd.Context(), ref, at, weeks)
			default:
				return errors.New("specify a ScheduledMachine, or a manifest file with -f")
			}
			if err != nil {
				return err
			}
			if !hasWriter {
				result.Text(cmd.OutOrStdout(), useColor(cmd.OutOrStdout()))
				return nil
			}
			return write(result, cmd.OutOrStdout())
		},
	}
	cmd.Flags().StringArrayVarP(&files, "filename", "f", nil, "Manifest `file` or URL, or - for standard input; can be repeated")
	cmd.Flags().StringVar(&at, "at", "", "Start of the preview in the schedule's time zone, such as 2026-12-24, 22:00 or 2026-12-24T18:00 (default now)")
	cmd.Flags().IntVar(&weeks, "weeks", 2, "Number of weeks to show in the calendar")
	cmd.Flags().StringVarP(&output, "output", "o", "", "Output format: json or html (default text)")
	return cmd
}

// parsePreviewArgs returns the object to preview. Without arguments it returns an empty reference, and the
// manifest determines the object.
func parsePreviewArgs(args []string) (objectRef, error) {
	if len(args) == 0 {
		return objectRef{}, nil
	}
	refs, err := parseObjectRefs(args, scheduledMachineKind, sharedScheduleKind)
	if err != nil {
		return objectRef{}, err
	}
	if len(refs) > 1 {
		return objectRef{}, errors.New("preview accepts only one object: run the command once for each")
	}
	return refs[0], nil
}

// outputWriters maps each value of --output to the function that writes that format. The default text format has
// no entry.
var outputWriters = map[string]func(*preview.Preview, io.Writer) error{
	"json": func(p *preview.Preview, w io.Writer) error {
		encoder := json.NewEncoder(w)
		encoder.SetIndent("", "  ")
		return encoder.Encode(p)
	},
	"html": (*preview.Preview).HTML,
}

// useColor reports whether w is a terminal and NO_COLOR is not set. See https://no-color.org.
func useColor(w io.Writer) bool {
	file, ok := w.(*os.File)
	return ok && os.Getenv("NO_COLOR") == "" && term.IsTerminal(int(file.Fd()))
}

func (p plugin) previewLive(ctx context.Context, ref objectRef, at string, weeks int) (*preview.Preview, error) {
	management, namespace, err := p.managementReader()
	if err != nil {
		return nil, err
	}
	key := client.ObjectKey{Namespace: namespace, Name: ref.name}
	if ref.kind == sharedScheduleKind {
		return previewShared(ctx, management, nil, key, schedule.Shared{}, at, weeks)
	}
	s, clusterErr := management.Situation(ctx, key)
	if s.ScheduledMachine == nil {
		return nil, cmp.Or(clusterErr, scheduledMachineNotFound(key))
	}
	objects := inputs.Objects{ScheduledMachine: s.ScheduledMachine, Shared: schedule.Shared{}}
	result, err := preview.With(objects, management.Shared(ctx, s.ScheduledMachine, objects.Shared), time.Now(), at, weeks)
	if err == nil {
		addLiveState(ctx, result, management, objects, s, clusterErr)
	}
	return result, err
}

// addLiveState adds the overrides, Node taints and missing prerequisites from the cluster to the preview. If
// clusterErr is not nil, it records that error instead.
func addLiveState(ctx context.Context, result *preview.Preview, management live.Reader, objects inputs.Objects, current explain.Situation, clusterErr error) {
	if clusterErr != nil {
		result.Unseen = fmt.Sprintf("current cluster state: %v", clusterErr)
		return
	}
	missing := management.Missing(ctx, objects.ScheduledMachine)
	var err error
	if current.Override, current.SharedOverride, err = management.Overridden(ctx, objects.ScheduledMachine, objects.Shared); err != nil {
		missing = append(missing, fmt.Sprintf("ScheduleOverrides could not be read, so the calendar may be inaccurate: %v.", err))
	}
	result.See(current, missing)
}

func (p plugin) previewFiles(ctx context.Context, files []string, ref objectRef, at string, weeks int) (*preview.Preview, error) {
	management, namespace, clusterErr := p.managementReader()
	objects, standalone, err := readManifests(files, ref, cmp.Or(namespace, metav1.NamespaceDefault))
	if err != nil {
		return nil, err
	}
	if standalone != nil {
		return previewShared(ctx, management, clusterErr, client.ObjectKeyFromObject(standalone), objects.Shared, at, weeks)
	}
	sm := objects.ScheduledMachine
	var s explain.Situation
	if clusterErr == nil {
		s, clusterErr = management.Situation(ctx, client.ObjectKeyFromObject(sm))
	}
	readErr := clusterErr
	if clusterErr == nil {
		readErr = management.Shared(ctx, sm, objects.Shared)
	}
	result, err := preview.With(objects, readErr, time.Now(), at, weeks)
	if err == nil {
		addLiveState(ctx, result, management, objects, s, clusterErr)
	}
	return result, err
}

// previewShared previews a SharedSchedule. The "known" map holds the SharedSchedules from manifest files,
// which take precedence over those in the cluster.
func previewShared(ctx context.Context, management live.Reader, readErr error, key client.ObjectKey, known schedule.Shared, at string, weeks int) (*preview.Preview, error) {
	objects := inputs.SharedObjects{SharedSchedule: known[key], Others: known}
	if readErr == nil {
		objects, readErr = management.SharedInputs(ctx, key, known)
	}
	if objects.SharedSchedule == nil {
		return nil, readErr
	}
	return preview.Shared(objects, readErr, time.Now(), at, weeks)
}
