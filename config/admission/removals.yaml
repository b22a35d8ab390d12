# Rejects an edit that removes all windows of a schedule, such as a list of holidays that is applied over the hours. The
# Machines would not start again. It checks no new object, so that every backup restores.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-schedule-windows
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["UPDATE"]
      resources: ["scheduledmachines", "scheduledpools", "sharedschedules"]
  matchConditions:
  - name: spec-changes
    expression: object.spec != oldObject.spec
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
      variables.hasWindows[0] || !variables.hasWindows[1] || variables.schedules[0].?onDemand.orValue(false) ||
      variables.schedules[0].?exceptions.orValue([]).exists(e, e.?active.orValue(false))
    messageExpression: >-
      'this edit leaves the schedule without windows' + (variables.users > 0 ? ' (users: ' + string(variables.users) + ')' : '') +
      ', so its Machines would not start: keep the windows, and give a list of holidays another name. ' +
      'To run only when started, set onDemand to true'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-schedule-windows
spec:
  policyName: system-schedule-windows
  validationActions: ["Deny"]
---
# Warns about the deletion of a SharedSchedule that is in use. It cannot reject that, because `kubectl delete -f` may
# delete a SharedSchedule just before its users.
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
      operations: ["DELETE"]
      resources: ["sharedschedules"]
  matchConditions:
  # clusterctl move annotates a SharedSchedule that it has copied, and deletes it while its status still counts users.
  - name: not-moved
    expression: "!oldObject.metadata.?annotations[?'clusterctl.cluster.x-k8s.io/delete-for-move'].hasValue()"
  # Server-side apply cannot remove a match condition that another installer has written, so this name must stay.
  - name: spec-changes-or-shared-schedule-is-deleted
    expression: request.operation == 'DELETE'
  variables:
  - name: users
    expression: dyn(oldObject).?status.?users.orValue(0)
  validations:
  - expression: variables.users == 0
    messageExpression: >-
      'SharedSchedule ' + oldObject.metadata.name + ' is still in use (users: ' + string(variables.users) +
      '), and its users will not follow their schedule: recreate it, or remove it from their ref and exceptionsFrom'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-schedule-removals
spec:
  policyName: system-schedule-removals
  validationActions: ["Warn"]
