# While a schedule holds a pool, a write of the pool's manifest changes the size to which the pool returns, and not its
# current size. The policy applies only to pools of ScheduledPools with takeOver. The manager gives these the annotation
# 5spot.finos.org/take-over, which says what is held: "size" (replicas and autoscaler bounds), "bounds" or "nothing".
# The scale subresource does not match, so `kubectl scale` and the cluster-autoscaler still scale the pool.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: caap5spot-take-over
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules:
    - apiGroups: ["cluster.x-k8s.io"]
      apiVersions: ["*"]
      operations: ["UPDATE"]
      resources: ["machinedeployments", "machinepools"]
  matchConditions:
  # The manager is known by its field managers, because its user name depends on the installation.
  - name: taken-over
    expression: >-
      dyn(request.options).?fieldManager.orValue('') == '5spot-take-over' ||
      ['take-over', 'schedules'].all(name, ('5spot.finos.org/' + name) in oldObject.metadata.?annotations.orValue({}))
  # An earlier copy of the pool, as from a backup, has a scheduled size and the state that belongs to it.
  - name: not-an-earlier-copy
    expression: >-
      dyn(request.options).?fieldManager.orValue('').startsWith('5spot') ||
      !object.metadata.?annotations[?'5spot.finos.org/schedules'].hasValue() ||
      object.metadata.?annotations[?'5spot.finos.org/schedules'] == oldObject.metadata.?annotations[?'5spot.finos.org/schedules']
  variables:
  - name: writer
    expression: dyn(request.options).?fieldManager.orValue('')
  - name: before
    expression: dyn(oldObject.metadata.?annotations.orValue({}))
  - name: after
    expression: dyn(object.metadata.?annotations.orValue({}))
  - name: held
    expression: variables.before['5spot.finos.org/take-over']
  # `kubectl replace` removes all annotations that are not in the manifest.
  - name: droppedState
    expression: >-
      '5spot.finos.org/schedules' in variables.after ? [] :
      ['scheduled-replicas', 'saved-replicas', 'saved-bounds', 'grace-period', 'scale-down', 'scale-down-excludes',
      'schedules', 'opening', 'notice', 'take-over']
      .map(name, '5spot.finos.org/' + name).filter(key, key in variables.before && !(key in variables.after))
  - name: changesHeldReplicas
    expression: >-
      variables.held == 'size' && has(oldObject.spec.replicas) && has(object.spec.replicas) &&
      type(object.spec.replicas) == int && object.spec.replicas != oldObject.spec.replicas
  - name: boundKeys
    expression: >-
      {'min': 'cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size',
      'max': 'cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size'}
  # Cluster API would default omitted replicas to 1. If the pool has its own bounds, it moves the replicas into them.
  - name: omitsReplicas
    expression: >-
      has(oldObject.spec.replicas) && !has(object.spec.replicas) &&
      !(variables.held == 'nothing' && ['min', 'max'].all(bound, variables.boundKeys[bound] in variables.after))
  - name: changedHeldBounds
    expression: >-
      ['min', 'max'].filter(bound, variables.held in ['size', 'bounds'] &&
      variables.after[?variables.boundKeys[bound]].orValue('') != variables.before[?variables.boundKeys[bound]].orValue(''))
  # A bound that equals the held one is saved only if a server-side apply has sent it. Helm 3 and edits send only what they
  # change. After such a write, no Apply entry owns the changed bound, even if the same writer has applied it before.
  - name: isPartialEdit
    expression: >-
      '5spot.finos.org/saved-bounds' in variables.before &&
      !object.metadata.?managedFields.orValue([]).exists(entry,
      entry.operation == 'Apply' && entry.?manager.orValue('') == variables.writer &&
      ['min', 'max'].all(bound, entry.?fieldsV1[?'f:metadata'][?'f:annotations'][?('f:' + variables.boundKeys[bound])].hasValue()))
  - name: ownBounds
    expression: >-
      '{' + ['min', 'max'].map(bound,
      variables.isPartialEdit && !(bound in variables.changedHeldBounds) ?
      string(variables.before['5spot.finos.org/saved-bounds']).find('"' + bound + '": *"[^"]*"') :
      variables.boundKeys[bound] in variables.after ?
      '"' + bound + '":' + strings.quote(string(variables.after[variables.boundKeys[bound]])) : ''
      ).filter(member, member != '').join(',') + '}'
  mutations:
  # Others keep the pool's state and its held size. The size that they ask for is saved.
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        variables.writer.startsWith('5spot') ? [] :
        (has(object.metadata.annotations) ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}]) +
        variables.droppedState.map(key,
        JSONPatch{op: 'add', path: '/metadata/annotations/' + jsonpatch.escapeKey(key), value: variables.before[key]}) +
        (variables.omitsReplicas || variables.changesHeldReplicas ?
        [JSONPatch{op: 'add', path: '/spec/replicas', value: oldObject.spec.replicas}] : []) +
        (variables.changesHeldReplicas ?
        [JSONPatch{op: 'add', path: '/metadata/annotations/5spot.finos.org~1saved-replicas', value: string(object.spec.replicas)}] : []) +
        variables.changedHeldBounds.map(bound, variables.boundKeys[bound]).map(key, key in variables.before ?
        JSONPatch{op: 'add', path: '/metadata/annotations/' + jsonpatch.escapeKey(key), value: variables.before[key]} :
        JSONPatch{op: 'remove', path: '/metadata/annotations/' + jsonpatch.escapeKey(key)}) +
        (size(variables.changedHeldBounds) > 0 ?
        [JSONPatch{op: 'add', path: '/metadata/annotations/5spot.finos.org~1saved-bounds', value: variables.ownBounds}] : [])
  # The manager owns no field, and tools that use server-side apply keep theirs. The API server looks for conflicts
  # before admission, so an apply without force, as Helm sends it, would otherwise fail.
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        variables.writer != '5spot-take-over' ? [] :
        [JSONPatch{op: 'add', path: '/metadata/managedFields', value: (
        oldObject.metadata.?managedFields.orValue([]).filter(entry, entry.operation == 'Apply') +
        object.metadata.?managedFields.orValue([]).filter(entry, entry.operation != 'Apply')
        ).filter(entry, !(entry.?manager.orValue('') in ['5spot-pools', '5spot-take-over']))}]
  # The manager asks with a dry run whether this policy is in effect.
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        variables.writer == '5spot-take-over' && variables.after[?'5spot.finos.org/take-over'].orValue('') == 'probe' ?
        [JSONPatch{op: 'add', path: '/metadata/annotations/5spot.finos.org~1take-over', value: 'policy-in-effect'}] : []
  # A manager that does not know takeOver, as after a rollback, would never remove the annotation.
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        variables.writer == '5spot-pools' && '5spot.finos.org/take-over' in variables.after ?
        [JSONPatch{op: 'remove', path: '/metadata/annotations/5spot.finos.org~1take-over'}] : []
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: caap5spot-take-over
spec:
  policyName: caap5spot-take-over
---
# Warns a user who edits the size of a held pool by hand. It sees the result of the policy above, in which such an edit
# has changed the saved size, or nothing at all.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: caap5spot-take-over
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: ["cluster.x-k8s.io"]
      apiVersions: ["*"]
      operations: ["UPDATE"]
      resources: ["machinedeployments", "machinepools"]
  matchConditions:
  - name: held
    expression: oldObject.metadata.?annotations[?'5spot.finos.org/take-over'].orValue('') == 'size'
  - name: by-hand
    expression: dyn(request.options).?fieldManager.orValue('') in ['kubectl-annotate', 'kubectl-edit', 'kubectl-patch']
  variables:
  - name: changesOwnSize
    expression: >-
      ['5spot.finos.org/saved-replicas', '5spot.finos.org/saved-bounds'].exists(key,
      object.metadata.?annotations[?key] != oldObject.metadata.?annotations[?key])
  - name: changesNothing
    expression: >-
      object.spec == oldObject.spec && object.metadata.?annotations == oldObject.metadata.?annotations &&
      object.metadata.?labels == oldObject.metadata.?labels
  validations:
  - expression: "!variables.changesOwnSize && !variables.changesNothing"
    messageExpression: >-
      'a schedule holds ' + object.metadata.name + ' at ' + string(object.spec.replicas) +
      ' replicas, so an edit changes only the size to which it returns: to resize it now, use kubectl scale or kubectl 5spot start'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: caap5spot-take-over
spec:
  policyName: caap5spot-take-over
  validationActions: ["Warn"]
