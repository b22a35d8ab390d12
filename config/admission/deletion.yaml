# Rejects foreground deletion of a ScheduledMachine's Machine. Foreground deletion makes the garbage collector
# delete the Machine's infrastructure immediately, before the Node is drained. The garbage collector itself
# attempts this if both the ScheduledMachine and its Cluster are deleted in the foreground. It then retries
# harmlessly until the manager or Cluster API has deleted the Machine.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-machine-deletion
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ["cluster.x-k8s.io"]
      apiVersions: ["*"]
      operations: ["DELETE"]
      resources: ["machines"]
    objectSelector:
      matchExpressions:
      - {key: 5spot.finos.org/scheduled-machine, operator: Exists}
  validations:
  - expression: request.?options.?propagationPolicy.orValue('') != 'Foreground'
    message: >-
      foreground deletion would delete the Machine's infrastructure before its Node is drained:
      use background deletion, for example kubectl delete --cascade=background
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-machine-deletion
spec:
  policyName: system-machine-deletion
  validationActions: ["Deny"]
---
# Makes `kubectl delete --cascade=orphan` reliable. The finalizer `orphan` is the only record of that option, and the
# garbage collector removes it within milliseconds. A manager that is busy or restarting would miss it and delete the
# Machine. The garbage collector retries until the manager has removed its own finalizer.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-scheduledmachine-orphaning
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["UPDATE"]
      resources: ["scheduledmachines"]
  matchConditions:
  - name: orphaning
    expression: has(oldObject.metadata.deletionTimestamp) && 'orphan' in oldObject.metadata.?finalizers.orValue([])
  validations:
  - expression: >-
      'orphan' in object.metadata.?finalizers.orValue([]) ||
      !('5spot.finos.org/scheduledmachine' in object.metadata.?finalizers.orValue([]))
    message: >-
      metadata.finalizers: without the finalizer orphan, the manager would delete the Machine:
      wait for the manager, or remove the finalizer 5spot.finos.org/scheduledmachine first
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-scheduledmachine-orphaning
spec:
  policyName: system-scheduledmachine-orphaning
  validationActions: ["Deny"]
