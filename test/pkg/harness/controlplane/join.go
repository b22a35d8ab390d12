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

package controlplane

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/binaries"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/pki"
	"github.com/5spot/cluster-api-addon-provider-5spot/test/pkg/harness/workdir"
)

// JoinInfo holds the information that another local process needs to use a control plane.
type JoinInfo struct {
	Name, URL, Etcd string
	// Dir contains the CA and the audit log.
	Dir string
}

// JoinInfo returns the information that other processes pass to Join. It is valid while the control plane runs.
func (cp *ControlPlane) JoinInfo() JoinInfo {
	return JoinInfo{Name: cp.options.Name, URL: cp.url, Etcd: cp.etcd.url, Dir: cp.work.Path()}
}

// Join connects to a control plane that another process runs, including its audit log and etcd. Calling Stop on
// the result leaves that control plane running.
func Join(i JoinInfo, bin binaries.Dir) (_ *ControlPlane, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("joining control plane %s: %w", i.Name, err)
		}
	}()
	var pair pki.Pair
	if pair.Cert, err = os.ReadFile(filepath.Join(i.Dir, caCertFile)); err != nil {
		return nil, err
	}
	if pair.Key, err = os.ReadFile(filepath.Join(i.Dir, caKeyFile)); err != nil {
		return nil, err
	}
	cp := &ControlPlane{
		options: Options{Name: i.Name}, joined: true, bin: bin, url: i.URL, stopped: make(chan struct{}),
		etcd:  &etcd{url: i.Etcd, users: 1},
		audit: newAuditLog(filepath.Join(i.Dir, auditFile)),
	}
	if cp.ca, err = pki.LoadCA(pair); err != nil {
		return nil, err
	}
	if cp.work, err = workdir.New(i.Name); err != nil {
		return nil, err
	}
	if err := cp.makeClients(); err != nil {
		return nil, errors.Join(err, cp.Stop())
	}
	return cp, nil
}
