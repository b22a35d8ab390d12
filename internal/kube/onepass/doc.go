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

// Package onepass decodes the watches of large custom resources in one pass, with JSON v2. client-go scans each byte of a
// watch event ten times.
//
// client-go still sends, retries and counts each request, and handles all errors. This package only takes the plain
// objects of the expected kind from a successful watch. client-go reads the first other event and everything after it.
//
// Delete this package when API servers serve custom resources as CBOR by default, or when client-go decodes JSON
// about as fast.
package onepass
