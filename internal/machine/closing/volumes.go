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

package closing

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/cluster-api/controllers/noderefutil"
	capilog "sigs.k8s.io/cluster-api/util/log"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// namedVolumes limits how many volumes a message names.
const namedVolumes = 20

// checkVolumes finds out whether a volume is still attached to the Node. Deleting its host could corrupt that volume.
func (a *attempt) checkVolumes(ctx context.Context) error {
	if a.Skips.Volumes {
		return nil
	}

	attached, err := a.visit.describeAttachedVolumes(ctx)
	a.found.volumesAreDetached = attached == "" && err == nil
	a.found.hasVolumes = attached != ""
	a.found.volumesErr = err
	a.found.addObstacle(attached)
	return nil
}

// describeAttachedVolumes names the volumes that are still attached to the Node, or returns "". Like Cluster API, it
// ignores the volumes of an unreachable Node and of the Pods that the drain skips, because they never detach.
func (v visit) describeAttachedVolumes(ctx context.Context) (string, error) {
	if noderefutil.IsNodeUnreachable(v.node) {
		return "", nil
	}

	attached, err := v.attachedVolumes(ctx)
	if err != nil || len(attached) == 0 {
		return "", err
	}

	kept, err := v.volumesOfSkippedPods(ctx)
	remaining := sets.List(attached.Difference(kept))
	if err != nil || len(remaining) == 0 {
		return "", err
	}
	return "Still attached: " + capilog.ListToString(remaining, func(name string) string { return name }, namedVolumes), nil
}

// attachedVolumes returns the volumes in the Node's status, and the PersistentVolumes of its VolumeAttachments. Both are
// needed, because a volume leaves the status before it is detached.
func (v visit) attachedVolumes(ctx context.Context) (sets.Set[string], error) {
	attachments := &storagev1.VolumeAttachmentList{}
	if err := v.remote.List(ctx, attachments); err != nil {
		return nil, fmt.Errorf("listing VolumeAttachments: %w", err)
	}

	names := sets.New[string]()
	for _, attachment := range attachments.Items {
		volume := attachment.Spec.Source.PersistentVolumeName
		isAttachedToNode := attachment.Spec.NodeName == v.node.Name && attachment.Status.Attached
		if isAttachedToNode && volume != nil {
			names.Insert(*volume)
		}
	}

	for _, volume := range v.node.Status.VolumesAttached {
		names.Insert(string(volume.Name))
	}
	return names, nil
}

// volumesOfSkippedPods returns the volumes of the Pods that stay on the Node, under both names of attachedVolumes.
func (v visit) volumesOfSkippedPods(ctx context.Context) (sets.Set[string], error) {
	if v.pods == nil { // The drain skips all Pods.
		if err := v.readPodsSince(ctx, time.Now()); err != nil {
			return nil, err
		}
	}

	pods, err := v.classify(ctx, *v.helper)
	if err != nil {
		return nil, err
	}

	names := sets.New[string]()
	for _, pod := range pods.SkippedPods() {
		for _, volume := range pod.Spec.Volumes {
			if volume.PersistentVolumeClaim == nil {
				continue
			}
			bound, err := v.namesOfBoundVolume(ctx, client.ObjectKey{Namespace: pod.Namespace, Name: volume.PersistentVolumeClaim.ClaimName})
			if client.IgnoreNotFound(err) != nil {
				return nil, fmt.Errorf("reading the volumes of Pod %s/%s: %w", pod.Namespace, pod.Name, err)
			}
			names.Insert(bound...)
		}
	}
	return names, nil
}

func (v visit) namesOfBoundVolume(ctx context.Context, claimKey client.ObjectKey) ([]string, error) {
	claim := &corev1.PersistentVolumeClaim{}
	if err := v.remote.Get(ctx, claimKey, claim); err != nil || claim.Spec.VolumeName == "" {
		return nil, err
	}

	volume := &corev1.PersistentVolume{}
	if err := v.remote.Get(ctx, client.ObjectKey{Name: claim.Spec.VolumeName}, volume); err != nil {
		return nil, err
	}

	csi := volume.Spec.CSI
	if csi == nil {
		return []string{volume.Name}, nil
	}
	return []string{volume.Name, fmt.Sprintf("kubernetes.io/csi/%s^%s", csi.Driver, csi.VolumeHandle)}, nil
}
