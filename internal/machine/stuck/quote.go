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

package stuck

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/printable"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/process/sentences"
	"github.com/5spot/cluster-api-addon-provider-5spot/internal/status"
)

// maxQuoteBytes leaves room for a remedy in the message of a pool.
const maxQuoteBytes = 400

// statusPaths lists the places of conditions and failures. Each contract has one for the fields of the other.
var statusPaths = [][]string{{"status"}, {"status", "v1beta2"}, {"status", "deprecated", "v1beta1"}}

// errorWords tells an error such as InstanceProvisionFailed from progress such as InstanceNotReady. Both are False
// conditions, and the v1beta2 contract has no severity.
var errorWords = regexp.MustCompile(`Fail(ed|ure$)|Error`)

// quote returns the failureMessage and the False conditions of an infrastructure object. Those with a message come
// first, so that the limit does not cut off the error. isError is false if they may only describe a normal start.
func quote(obj *unstructured.Unstructured) (quoted string, isError bool) {
	var failures, messages, reasons []string
	var ready string
	seen := map[string]bool{}
	for _, path := range statusPaths {
		value, _, _ := unstructured.NestedFieldNoCopy(obj.Object, path...)
		fields, _ := value.(map[string]any)
		failures = append(failures, sentences.JoinWith(": ", text(fields, "failureReason"), text(fields, "failureMessage")))
		all, _ := fields["conditions"].([]any)
		for _, item := range all {
			c, _ := item.(map[string]any)
			conditionType := text(c, "type")
			if seen[conditionType] || !reportsProblem(c) {
				continue
			}
			seen[conditionType] = true
			isError = isError || errorWords.MatchString(text(c, "reason")) || text(c, "severity") == string(clusterv1.ConditionSeverityError)
			description := sentences.JoinWith(": ", conditionType, text(c, "reason"), text(c, "message"))
			switch {
			case conditionType == clusterv1.ReadyCondition:
				ready = description
			case text(c, "message") != "":
				messages = append(messages, description)
			default:
				reasons = append(reasons, description)
			}
		}
	}

	isError = isError || cmp.Or(failures...) != ""
	details := sentences.JoinWith("; ", slices.Concat(failures, messages, reasons)...)
	if details == "" && obj.GetDeletionTimestamp() != nil {
		return plainText(ready), isError // During a start, the Machine's own message has it.
	}
	return plainText(details), isError
}

// reportsProblem reports whether a condition is False, and False is not its normal state.
func reportsProblem(c map[string]any) bool {
	conditionType := text(c, "type")
	if text(c, "status") != "False" || conditionType == clusterv1.PausedCondition || conditionType == clusterv1.DeletingCondition {
		return false
	}
	// By Cluster API's convention, a condition such as Updating has the reason NotUpdating in its normal state.
	return text(c, "message") != "" || text(c, "reason") != "Not"+conditionType
}

func text(fields map[string]any, name string) string {
	value, _ := fields[name].(string)
	return value
}

// plainText returns a text on one line, without characters that are not printable, and within the limit.
func plainText(quoted string) string {
	line := strings.TrimSuffix(printable.Line(quoted), ".")
	return status.Shorten(status.Message(line), maxQuoteBytes)
}
