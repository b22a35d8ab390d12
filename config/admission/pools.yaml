# Prevents privilege escalation through ScheduledPools. The controller scales pools with its own RBAC
# permissions, so the user must be allowed to patch the kinds that the ScheduledPool can match. The permission
# must cover the whole namespace, because a policy cannot resolve selectors or topology names. Permission for
# the scale subresource is not enough, because the controller also writes the autoscaler's annotations.
#
# Deleting a ScheduledPool or changing its target restores the size of a hibernated pool, so the old target is
# checked too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-scheduledpool-authorization
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["CREATE", "UPDATE", "DELETE"]
      resources: ["scheduledpools"]
  matchConditions:
  # Some metadata also affects the pools. The paused annotation pauses the schedule, and an owner reference can make
  # the garbage collector delete the ScheduledPool. The watch filter label selects the manager that writes the status,
  # which startEarly: auto uses. Each pool's own label selects the manager that scales it.
  - name: affects-pools
    expression: >-
      request.operation != 'UPDATE' || object.?spec != oldObject.?spec ||
      object.metadata.?ownerReferences != oldObject.metadata.?ownerReferences ||
      object.metadata.?annotations[?'cluster.x-k8s.io/paused'] != oldObject.metadata.?annotations[?'cluster.x-k8s.io/paused'] ||
      object.metadata.?labels[?'cluster.x-k8s.io/watch-filter'] != oldObject.metadata.?labels[?'cluster.x-k8s.io/watch-filter']
  variables:
  - name: specs
    expression: "[object, oldObject].filter(o, o != null && has(o.spec)).map(o, o.spec)"
  - name: remedy
    expression: >-
      ' in namespace ' + request.namespace + ', and this ScheduledPool can scale them on your behalf: ask an administrator for this permission'
  # A user who may delete the pools may also delete their ScheduledPool. The namespace controller needs this.
  validations:
  - expression: >-
      !variables.specs.exists(s, has(s.machineDeployment) || has(s.selector) || has(s.clusterSelector)) ||
      authorizer.group('cluster.x-k8s.io').resource('machinedeployments').namespace(request.namespace).check('patch').allowed() ||
      request.operation == 'DELETE' &&
      authorizer.group('cluster.x-k8s.io').resource('machinedeployments').namespace(request.namespace).check('delete').allowed()
    reason: Forbidden
    messageExpression: "'user ' + request.userInfo.username + ' may not patch all machinedeployments.cluster.x-k8s.io' + variables.remedy"
  - expression: >-
      !variables.specs.exists(s, has(s.machinePool) || has(s.selector) || has(s.clusterSelector)) ||
      authorizer.group('cluster.x-k8s.io').resource('machinepools').namespace(request.namespace).check('patch').allowed() ||
      request.operation == 'DELETE' &&
      authorizer.group('cluster.x-k8s.io').resource('machinepools').namespace(request.namespace).check('delete').allowed()
    reason: Forbidden
    messageExpression: "'user ' + request.userInfo.username + ' may not patch all machinepools.cluster.x-k8s.io' + variables.remedy"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-scheduledpool-authorization
spec:
  policyName: system-scheduledpool-authorization
  validationActions: ["Deny"]
