# Warns about a one-minute gap between windows, such as a daily window from 00:00 to 23:59. The end of a
# window is exclusive, so the gap is usually a mistake. The schedule is accepted as written, and kubectl
# prints the warning.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-scheduledmachine-gaps
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["CREATE", "UPDATE"]
      resources: ["scheduledmachines", "scheduledpools", "sharedschedules"]
  matchConditions:
  - name: spec-changes
    expression: has(object.spec) && (oldObject == null || object.spec != oldObject.spec)
  variables:
  - name: schedule
    expression: "object.kind == 'SharedSchedule' ? object.spec : object.spec.schedule"
  - name: week
    expression: "'montuewedthufrisatsun'"
  # For each weekly window: its start and end as minutes of the day, and its days as numbers (Monday is 0).
  - name: windows
    expression: >-
      variables.schedule.?windows.orValue([]).filter(w, has(w.days)).map(w, [
        [w.start, w.end].map(t, int(t.substring(0, 2)) * 60 + int(t.substring(3))),
        [0, 1, 2, 3, 4, 5, 6].filter(day, w.days.exists(l, l.split(',').exists(r,
          (day - variables.week.indexOf(r.substring(0, 3)) / 3 + 7) % 7 <=
          (variables.week.indexOf(r.substring(r.size() - 3)) / 3 - variables.week.indexOf(r.substring(0, 3)) / 3 + 7) % 7)))])
  # For each window and each of its days: the start and end as minutes of the week.
  - name: spans
    expression: >-
      variables.windows.map(w, w[1].map(day, [day * 1440 + w[0][0],
        day * 1440 + w[0][0] + (w[0][1] - w[0][0] + 1439) % 1440 + 1]))
  validations:
  # No window may end one minute before another starts, unless a third window covers that minute.
  - expression: >-
      !variables.spans.exists(w, w.exists(s,
        variables.spans.exists(v, v.exists(next, (next[0] - s[1] + 20160) % 10080 == 1)) &&
        !variables.spans.exists(v, v.exists(over, (s[1] - over[0] + 10080) % 10080 < over[1] - over[0]))))
    message: >-
      the schedule is off for a single minute between two windows, because the end of a window is exclusive:
      if this is not intended, end the window when the next one starts, for example at 00:00 instead of 23:59
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-scheduledmachine-gaps
spec:
  policyName: system-scheduledmachine-gaps
  validationActions: ["Warn"]
