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

package agent

// CanaryName is the name of the temporary Deployment that tests a new agent version, and the prefix of
// its Pod names. Unlike other Pods in [Namespace], a canary Pod starts only if the agent accepts its
// CNI ADD request, so a running canary Pod proves that the agent works.
const CanaryName = "aether-canary"

// CanaryEnv is the environment variable that, if set to "true", makes aether-guard do nothing until it is
// stopped. It is set in the canary Pod, which uses the guard's image.
const CanaryEnv = "AETHER_CANARY"
