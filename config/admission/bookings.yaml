# Limits Bookings to the Clusters that a user may book, and protects each Booking from other users. RBAC cannot
# limit `create` by name, so the policy checks the verb `book` on the Cluster, which resourceNames can limit.
#
# Every update of another user's Booking is checked, because its metadata matters too: an owner reference or a label
# can cause its deletion, and a finalizer can prevent it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-booking-authorization
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["CREATE", "UPDATE", "DELETE"]
      resources: ["bookings"]
  variables:
  - name: spec
    expression: "object != null ? object.spec : oldObject.spec"
  - name: writesSpec
    expression: object != null && (oldObject == null || object.spec != oldObject.spec)
  - name: by
    expression: variables.spec.?by.orValue('')
  - name: holder
    expression: "oldObject != null ? oldObject.spec.?by.orValue('') : ''"
  # Impersonating a ServiceAccount is authorized on the serviceaccounts resource, not on users.
  - name: account
    expression: "variables.by.startsWith('system:serviceaccount:') ? variables.by.split(':') : []"
  # This includes the garbage collector and the namespace controller.
  - name: mayDeleteCluster
    expression: authorizer.group('cluster.x-k8s.io').resource('clusters').namespace(request.namespace).name(variables.spec.clusterName).check('delete').allowed()
  validations:
  - expression: >-
      !variables.writesSpec ||
      authorizer.group('cluster.x-k8s.io').resource('clusters').namespace(request.namespace).name(variables.spec.clusterName).check('book').allowed() ||
      variables.mayDeleteCluster
    messageExpression: >-
      'spec.clusterName: user ' + request.userInfo.username + ' may not book Cluster ' + variables.spec.clusterName +
      ': check the name, or ask an administrator for the verb book on this Cluster'
    reason: Forbidden
  # The manager may update the status.
  - expression: >-
      oldObject == null || variables.holder == request.userInfo.username || variables.mayDeleteCluster ||
      authorizer.group('5spot.finos.org').resource('bookings').subresource('status').namespace(request.namespace).name(oldObject.metadata.name).check('update').allowed()
    messageExpression: >-
      'this Booking belongs to ' + variables.holder + ', so only that user or an administrator of Cluster ' + variables.spec.clusterName +
      ' can change or delete it: create your own Booking with another name'
    reason: Forbidden
  # Impersonation is allowed because `clusterctl move` and a restore recreate the Bookings of other users.
  - expression: >-
      oldObject != null && variables.by == variables.holder ||
      variables.by == request.userInfo.username || variables.by != '' && (variables.account.size() == 4 ?
      authorizer.group('').resource('serviceaccounts').namespace(variables.account[2]).name(variables.account[3]).check('impersonate').allowed() :
      authorizer.group('').resource('users').name(variables.by).check('impersonate').allowed())
    messageExpression: >-
      "spec.by: must be your username, '" + request.userInfo.username + "', or a user that you may impersonate; kubectl 5spot book sets it for you"
    reason: Forbidden
  # The CRD's rules cannot read the creation time. An end in the past is accepted, because a move or a restore
  # recreates Bookings that have ended.
  - expression: >-
      !variables.writesSpec || has(variables.spec.from) ||
      timestamp(variables.spec.until) <= timestamp(object.metadata.creationTimestamp) + duration('744h')
    message: "spec.until: must be at most 31 days after the creation of the Booking: shorten the Booking, or set spec.from"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-booking-authorization
spec:
  policyName: system-booking-authorization
  validationActions: ["Deny"]
