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

package workload

import (
	"context"
	"crypto/sha256"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// KubeconfigReader reads Secrets, and rejects a kubeconfig that names a file. client-go would read that file where
// the manager runs, and could send it to a server that the author of the Secret chose.
type KubeconfigReader struct{ client.Reader }

// Get returns [ErrKubeconfig] for a Secret whose kubeconfig names a file. It opens no file.
func (r KubeconfigReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if err := r.Reader.Get(ctx, key, o, options...); err != nil {
		return err
	}
	s, isSecret := o.(*corev1.Secret)
	if isSecret && refersToFiles(s.Data[secret.KubeconfigDataName]) {
		return fmt.Errorf("%w: the kubeconfig in Secret %s refers to certificate or token files, which the manager cannot use: "+
			"embed certificates with `kubectl config view --flatten --minify`, and replace tokenFile with token", ErrKubeconfig, key.Name)
	}
	return nil
}

// KubeconfigFingerprint returns a function that returns a hash of a Cluster's kubeconfig, or "" if it is unreadable.
// secrets should not be a [KubeconfigReader], because parsing a kubeconfig at each renewal of a watch is expensive.
func KubeconfigFingerprint(secrets client.Reader) func(context.Context, client.ObjectKey) string {
	return func(ctx context.Context, cluster client.ObjectKey) string {
		data, err := kubeconfig.FromSecret(ctx, secrets, cluster)
		if err != nil {
			return ""
		}
		sum := sha256.Sum256(data)
		return string(sum[:])
	}
}

// refersToFiles reports whether any cluster or user of a kubeconfig reads a CA or credentials from a file.
func refersToFiles(kubeconfig []byte) bool {
	config, err := clientcmd.Load(kubeconfig)
	if err != nil {
		return false // The caller fails to load it too, and reports that.
	}

	for _, cluster := range config.Clusters {
		if cluster.CertificateAuthority != "" {
			return true
		}
	}

	for _, user := range config.AuthInfos {
		if user.ClientCertificate != "" || user.ClientKey != "" || user.TokenFile != "" {
			return true
		}
	}
	return false
}
