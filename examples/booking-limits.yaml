# Limits the length of Bookings and how far ahead they reach, and reserves an expensive pool for some users.
# It applies in the namespaces that have this label:
#
#   kubectl label namespace default booking-limits=enforced
#
# The limits apply to each Booking, so a user can create several in a row. A ResourceQuota limits their number. All
# Clusters of the namespace share it, and it also counts the Bookings that ended less than a day ago:
#
#   kubectl create quota bookings --hard=count/bookings.5spot.finos.org=2000
#
# To let a team book a reserved ScheduledPool, add this rule to its Role:
#
#   - {apiGroups: [5spot.finos.org], resources: [scheduledpools], resourceNames: [gpu], verbs: [book]}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: booking-limits
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [5spot.finos.org]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [bookings]
  matchConditions:
  # The manager must be able to annotate a Booking that is older than this policy.
  - name: writes-spec
    expression: oldObject == null || object.spec != oldObject.spec
  # Administrators book for incidents, and recreate Bookings in a move or a restore.
  - name: not-an-administrator
    expression: >-
      !authorizer.group('cluster.x-k8s.io').resource('clusters').namespace(request.namespace).name(object.spec.clusterName).check('delete').allowed()
  variables:
  - name: maxHours
    expression: "12"
  - name: maxDaysAhead
    expression: "14"
  # The reserved ScheduledPools of each Cluster.
  - name: reserved
    expression: "{'workload-1': ['gpu']}"
  # A policy cannot read the clock, so both limits count from the creation of the Booking.
  - name: created
    expression: timestamp(object.metadata.creationTimestamp)
  - name: start
    expression: "has(object.spec.from) ? timestamp(object.spec.from) : variables.created"
  # A Booking that names no schedule covers all pools of its Cluster.
  - name: covered
    expression: >-
      variables.reserved[?object.spec.clusterName].orValue([]).filter(name,
      !has(object.spec.scheduledMachine) && object.spec.?scheduledPool.orValue(name) == name)
  validations:
  - expression: timestamp(object.spec.until) <= variables.start + duration(string(variables.maxHours) + 'h')
    messageExpression: >-
      'spec.until: a Booking may last ' + string(variables.maxHours) + ' hours, including extensions: shorten it, or create another one'
    reason: Forbidden
  - expression: timestamp(object.spec.until) <= variables.created + duration(string(variables.maxDaysAhead * 24) + 'h')
    messageExpression: >-
      'spec.until: a Booking must end within ' + string(variables.maxDaysAhead) + ' days of its creation: book closer to the date'
    reason: Forbidden
  - expression: >-
      variables.covered.all(name,
      authorizer.group('5spot.finos.org').resource('scheduledpools').namespace(request.namespace).name(name).check('book').allowed())
    messageExpression: >-
      'spec.scheduledPool: ScheduledPool ' + variables.covered.join(' or ') +
      ' is reserved: name another schedule with --schedule, or ask an administrator for the verb book on this ScheduledPool'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: booking-limits
spec:
  policyName: booking-limits
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels: {booking-limits: enforced}
