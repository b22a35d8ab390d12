# RBAC cannot restrict a Node patch to one field, so this policy limits Aether to its startup taint:
# - An agent may remove the taint from its own Node, whether the effect is NoSchedule or NoExecute.
# - The guard may add the taint to any Node with the effect NoSchedule, which evicts no Pods. It may
#   also remove that taint again, which it does on Nodes that should no longer run an agent.
# Since Kubernetes 1.30, a Pod's ServiceAccount token includes the name of its Node. A stolen agent
# token therefore cannot be used to change other Nodes.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: aether-nodes
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [nodes, nodes/*]
  matchConditions:
  - name: aether
    expression: >-
      request.userInfo.username in
      ['system:serviceaccount:aether-system:aether-agent', 'system:serviceaccount:aether-system:aether-guard']
  variables:
  - name: agent
    expression: request.userInfo.username.endsWith(':aether-agent')
  - name: callerNode
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/node-name'][?0].orValue('')
  # Use untyped objects, so that fields added in later Kubernetes versions are compared too.
  - name: new
    expression: dyn(object)
  - name: old
    expression: dyn(oldObject)
  # Clients can write managedFields. Assigning a field to a server-side apply manager would make that
  # manager's next apply delete the field, so no such manager may gain fields. A manager may lose
  # fields, which happens to the previous owner of spec.taints.
  - name: sameAppliers
    expression: >-
      variables.new.metadata.?managedFields.orValue([]).filter(now, now.operation == 'Apply').all(now,
        variables.old.metadata.?managedFields.orValue([]).exists(was,
          was.operation == 'Apply' && was.manager == now.manager && was.?subresource == now.?subresource &&
          now.fieldsV1.all(group, was.fieldsV1[?group] == now.fieldsV1[?group] ||
            group == 'f:spec' && now.fieldsV1[group].all(field, was.fieldsV1[?group][?field] == now.fieldsV1[group][?field]))))
  - name: onlyTaints
    expression: >-
      variables.sameAppliers && [variables.new, variables.old].all(node,
        node.all(field, field in ['metadata', 'spec'] || variables.new[?field] == variables.old[?field]) &&
        node.metadata.all(field, field == 'managedFields' || variables.new.metadata[?field] == variables.old.metadata[?field]) &&
        node.spec.all(field, field == 'taints' || variables.new.spec[?field] == variables.old.spec[?field]))
  - name: taints
    expression: "[variables.old, variables.new].map(node, node.spec.?taints.orValue([]))"
  # The taints that the caller must not change. The guard's own taint is recognized by its timeAdded.
  - name: others
    expression: >-
      variables.taints.map(taints, taints.filter(t, t.key != 'aether.io/agent-not-ready' ||
        (variables.agent ? t.effect == 'PreferNoSchedule' : t.effect != 'NoSchedule' || !has(t.timeAdded))))
  validations:
  - expression: variables.callerNode != ''
    reason: Forbidden
    message: >-
      the ServiceAccount token has no node name claim; Aether may modify Nodes only with a token that is bound to a running Pod
  - expression: "!variables.agent || request.name == variables.callerNode"
    reason: Forbidden
    messageExpression: "'the agent of Node ' + variables.callerNode + ' may only modify that Node'"
  # All other taints must stay unchanged and in the same order. An agent must not add the startup taint.
  - expression: >-
      request.operation == 'UPDATE' && variables.onlyTaints &&
      variables.others[0] == (variables.agent ? variables.taints[1] : variables.others[1])
    reason: Forbidden
    messageExpression: >-
      (variables.agent ? 'aether-agent may only remove the taint aether.io/agent-not-ready from its own Node'
      : 'aether-guard may only add or remove the taint aether.io/agent-not-ready:NoSchedule with timeAdded set') + '; no other change is allowed'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: aether-nodes
spec:
  policyName: aether-nodes
  validationActions: [Deny]
---
# This policy prevents an agent from writing Events about anything but its own Node.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: aether-events
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [events]
  matchConditions:
  - name: agent
    expression: request.userInfo.username == 'system:serviceaccount:aether-system:aether-agent'
  variables:
  - name: callerNode
    expression: request.userInfo.?extra[?'authentication.kubernetes.io/node-name'][?0].orValue('')
  validations:
  - expression: >-
      variables.callerNode != '' && [dyn(object), dyn(oldObject)].all(event, event == null ||
      event.involvedObject.?kind.orValue('') == 'Node' && event.involvedObject.?name.orValue('') == variables.callerNode)
    reason: Forbidden
    message: aether-agent may only write Events about its own Node
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: aether-events
spec:
  policyName: aether-events
  validationActions: [Deny]
