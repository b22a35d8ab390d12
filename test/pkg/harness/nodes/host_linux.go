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

package nodes

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// CheckHost returns an error with the remedy if this process cannot run real nodes.
func CheckHost() error {
	if os.Geteuid() != 0 {
		return errors.New("real nodes require root to create namespaces and cgroups; run this as root, or use make demo or make test, which work without real nodes")
	}

	var capabilities [2]unix.CapUserData
	if err := unix.Capget(&unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, &capabilities[0]); err != nil {
		return fmt.Errorf("reading the capabilities of this process: %w", err)
	}

	const required = 1<<unix.CAP_SYS_ADMIN | 1<<unix.CAP_NET_ADMIN
	if capabilities[0].Effective&required != required {
		return errors.New("real nodes require the capabilities CAP_SYS_ADMIN and CAP_NET_ADMIN to create namespaces and networks; " +
			"use a privileged container (docker run --privileged --cgroupns=host), or use make demo or make test, which work without real nodes")
	}
	return nil
}
