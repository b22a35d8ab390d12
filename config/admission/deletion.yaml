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
