# Prevents privilege escalation through NodeGates. The controller taints the Nodes of workload clusters with
# their admin credentials. The user who creates a NodeGate or changes its spec must therefore be allowed to
# patch all Clusters in the namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-nodegate-authorization
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["CREATE", "UPDATE"]
      resources: ["nodegates"]
  matchConditions:
  - name: spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  validations:
  - expression: authorizer.group('cluster.x-k8s.io').resource('clusters').namespace(request.namespace).check('patch').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec: user ' + request.userInfo.username + ' may not patch clusters.cluster.x-k8s.io in namespace ' + request.namespace +
      ', and a NodeGate taints the Nodes of these Clusters: ask an administrator for this permission'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-nodegate-authorization
spec:
  policyName: system-nodegate-authorization
  validationActions: ["Deny"]
