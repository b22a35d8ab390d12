# Prevents privilege escalation through NodeGates. The controller taints the Nodes of workload clusters with
# their admin credentials. The user who changes what a NodeGate does must therefore be allowed to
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
      operations: ["CREATE", "UPDATE", "DELETE"]
      resources: ["nodegates"]
  matchConditions:
  # Some metadata also affects the Nodes. The annotations for a pause or a move and the watch filter label pause the
  # gate, and an owner reference can make the garbage collector delete it. The finalizer and the list of Clusters
  # control where the gate runs and whether its taints are removed. They belong to the manager, which may write the status.
  - name: affects-nodes
    expression: &affectsNodes >-
      request.operation != 'UPDATE' || object.?spec != oldObject.?spec ||
      object.metadata.?ownerReferences != oldObject.metadata.?ownerReferences ||
      object.metadata.?annotations[?'cluster.x-k8s.io/paused'] != oldObject.metadata.?annotations[?'cluster.x-k8s.io/paused'] ||
      object.metadata.?annotations[?'clusterctl.cluster.x-k8s.io/delete-for-move'] != oldObject.metadata.?annotations[?'clusterctl.cluster.x-k8s.io/delete-for-move'] ||
      object.metadata.?labels[?'cluster.x-k8s.io/watch-filter'] != oldObject.metadata.?labels[?'cluster.x-k8s.io/watch-filter'] ||
      (object.metadata.?annotations[?'5spot.finos.org/gated-clusters'] != oldObject.metadata.?annotations[?'5spot.finos.org/gated-clusters'] ||
      ('5spot.finos.org/nodegate' in object.metadata.?finalizers.orValue([])) != ('5spot.finos.org/nodegate' in oldObject.metadata.?finalizers.orValue([]))) &&
      !authorizer.requestResource.subresource('status').check('patch').allowed()
  # v0.1.2 used this name. Server-side apply keeps an entry that another installer wrote, so it must be overwritten.
  - name: spec-changes
    expression: *affectsNodes
  # A user who may delete the Clusters may also delete their NodeGates. The namespace controller needs this.
  validations:
  - expression: >-
      authorizer.group('cluster.x-k8s.io').resource('clusters').namespace(request.namespace).check('patch').allowed() ||
      request.operation == 'DELETE' &&
      authorizer.group('cluster.x-k8s.io').resource('clusters').namespace(request.namespace).check('delete').allowed()
    reason: Forbidden
    messageExpression: >-
      'user ' + request.userInfo.username + ' may not patch clusters.cluster.x-k8s.io in namespace ' + request.namespace +
      ', and a NodeGate taints the Nodes of these Clusters: ask an administrator for this permission'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-nodegate-authorization
spec:
  policyName: system-nodegate-authorization
  validationActions: ["Deny"]
