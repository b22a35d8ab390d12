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
	"flag"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
)

func TestFlagsKeepTheirNamesAndDefaults(t *testing.T) {
	flags := map[string]string{}
	(&options{}).flags().VisitAll(func(f *flag.Flag) { flags[f.Name] = f.DefValue })
	NewWithT(t).Expect(flags).To(Equal(map[string]string{
		"cni-conflist-reassert": "true", "log-level": "INFO", "metrics-bind-address": ":9442", "version": "false",
	}))
}

func TestRunNamesMissingEnvironmentVariable(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("NODE_NAME", "")
	t.Setenv("POD_NAME", "")
	g.Expect(run(t.Context(), options{}, logr.Discard())).To(MatchError(ContainSubstring("NODE_NAME is not set")))
	t.Setenv("NODE_NAME", "a")
	g.Expect(run(t.Context(), options{}, logr.Discard())).To(MatchError(ContainSubstring("POD_NAME is not set")))
}
