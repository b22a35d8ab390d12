# Ensures that spec.by of a ScheduleOverride names the caller or a user that the caller may impersonate.
# Impersonation is allowed because `clusterctl move` recreates other users' overrides and would otherwise fail
# partway.
#
# The policy applies on create, and on updates that change the spec.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-scheduleoverride-validation
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["CREATE", "UPDATE"]
      resources: ["scheduleoverrides"]
  matchConditions:
  - name: spec-changes
    expression: has(object.spec) && (oldObject == null || !has(oldObject.spec) || object.spec != oldObject.spec)
  variables:
  - name: by
    expression: object.spec.?by.orValue('')
  # Impersonating a ServiceAccount is authorized on the serviceaccounts resource, not on users.
  - name: account
    expression: "variables.by.startsWith('system:serviceaccount:') ? variables.by.split(':') : []"
  validations:
  - expression: object.metadata.name.endsWith('.scheduledmachine') || object.metadata.name.endsWith('.scheduledpool') || object.metadata.name.endsWith('.sharedschedule')
    message: "metadata.name: must be the name and kind of the override's target, such as batch.scheduledmachine or office-hours.sharedschedule; kubectl 5spot start sets it for you"
    reason: Forbidden
  - expression: >-
      variables.by == request.userInfo.username || variables.by != '' && (variables.account.size() == 4 ?
      authorizer.group('').resource('serviceaccounts').namespace(variables.account[2]).name(variables.account[3]).check('impersonate').allowed() :
      authorizer.group('').resource('users').name(variables.by).check('impersonate').allowed())
    messageExpression: >-
      "spec.by: must be your username, '" + request.userInfo.username + "', or a user that you may impersonate; kubectl 5spot start sets it for you"
    reason: Forbidden
  - expression: object.spec.state != 'Reclaimed' || object.metadata.name.endsWith('.scheduledmachine')
    message: "spec.state: only a ScheduledMachine can be Reclaimed: use Stopped"
    reason: Forbidden
  # A reclaim bypasses the grace period and disruption budgets.
  - expression: >-
      object.spec.state != 'Reclaimed' ||
      authorizer.group('cluster.x-k8s.io').resource('machines').namespace(request.namespace).check('delete').allowed()
    message: "spec.state: Reclaimed can skip the drain, so it needs permission to delete Machines in this namespace: use Stopped"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-scheduleoverride-validation
spec:
  policyName: system-scheduleoverride-validation
  validationActions: ["Deny"]
