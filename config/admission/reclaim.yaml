# Warns about an entry of spec.killIfCommands that can never match. The reclaim agent compares each entry with the
# kernel's process name, which Linux truncates to 15 bytes.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-scheduledmachine-reclaim
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["CREATE", "UPDATE"]
      resources: ["scheduledmachines"]
  matchConditions:
  - name: spec-with-commands-changes
    expression: >-
      has(object.spec) && has(object.spec.killIfCommands) && dyn(object.spec.killIfCommands) != null &&
      (oldObject == null || object.spec != oldObject.spec)
  variables:
  - name: tooLong
    expression: object.spec.killIfCommands.filter(name, size(bytes(name)) > 15)
  validations:
  - expression: size(variables.tooLong) == 0
    messageExpression: >-
      "spec.killIfCommands: '" + variables.tooLong[0] + "' never matches, because process names have at most 15 characters: use the name in /proc/PID/comm"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-scheduledmachine-reclaim
spec:
  policyName: system-scheduledmachine-reclaim
  validationActions: ["Warn"]
