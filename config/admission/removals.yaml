# Warns about two mistakes that affect many Machines at once: an edit that removes all windows of a schedule,
# and the deletion of a SharedSchedule that is in use. The request is accepted, and kubectl prints the warning.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-schedule-removals
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["UPDATE", "DELETE"]
      resources: ["scheduledmachines", "scheduledpools", "sharedschedules"]
  matchConditions:
  # clusterctl move annotates a SharedSchedule that it has copied, and deletes it while its status still counts users.
  - name: not-moved
    expression: "!oldObject.metadata.?annotations[?'clusterctl.cluster.x-k8s.io/delete-for-move'].hasValue()"
  - name: spec-changes-or-shared-schedule-is-deleted
    expression: >-
      request.operation == 'DELETE' ? request.resource.resource == 'sharedschedules' : object.spec != oldObject.spec
  variables:
  # The new schedule and the old schedule.
  - name: schedules
    expression: "[object.spec, oldObject.spec].map(s, request.resource.resource == 'sharedschedules' ? s : s.schedule)"
  - name: hasWindows
    expression: >-
      variables.schedules.map(s, has(s.ref) || s.?windows.orValue([]).size() > 0 ||
        (has(s.daysOfWeek) && s.daysOfWeek != null && s.daysOfWeek.size() > 0))
  - name: users
    expression: dyn(oldObject).?status.?users.orValue(0)
  validations:
  - expression: >-
      request.operation == 'DELETE' || variables.hasWindows[0] || !variables.hasWindows[1] ||
      variables.schedules[0].?onDemand.orValue(false)
    messageExpression: >-
      'this edit leaves the schedule without windows' + (variables.users > 0 ? ' (users: ' + string(variables.users) + ')' : '') +
      ', so only an exception or an override can make it active: restore the windows, or set onDemand to true if this is intended'
    reason: Forbidden
  - expression: request.operation != 'DELETE' || variables.users == 0
    messageExpression: >-
      'SharedSchedule ' + oldObject.metadata.name + ' is still in use (users: ' + string(variables.users) +
      '), and its users will not start Machines on schedule: recreate it, or remove it from their ref and exceptionsFrom'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-schedule-removals
spec:
  policyName: system-schedule-removals
  validationActions: ["Warn"]
