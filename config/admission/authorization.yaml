# Prevents privilege escalation through ScheduledMachines. The controller creates the Machine and its
# bootstrap and infrastructure objects with its own RBAC permissions. The user who writes a ScheduledMachine
# must therefore be allowed to create those objects in the namespace, and to read the templates that are
# cloned.
#
# On update, only changed fields are checked. An update that leaves the spec unchanged (finalizers, labels,
# owner references) is never rejected.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-scheduledmachine-authorization
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ["5spot.finos.org"]
      apiVersions: ["*"]
      operations: ["CREATE", "UPDATE"]
      resources: ["scheduledmachines"]
  matchConditions:
  - name: spec-changes
    expression: has(object.spec) && (oldObject == null || !has(oldObject.spec) || object.spec != oldObject.spec)
  variables:
  - name: spec
    expression: object.spec
  - name: oldSpec
    expression: "oldObject != null && has(oldObject.spec) ? oldObject.spec : {}"
  # The fields that this request sets or changes, among those that are copied to the created objects or that
  # allow a drain to be skipped.
  - name: changed
    expression: >-
      ['bootstrapSpec', 'bootstrapRef', 'infrastructureSpec', 'infrastructureRef', 'machineTemplate', 'killIfCommands', 'version',
      'failureDomain', 'readinessGates', 'minReadySeconds', 'templatesFrom']
      .filter(field, field in variables.spec &&
        (!(field in variables.oldSpec) || variables.spec[field] != variables.oldSpec[field]))
  # True if this request makes a pool supply a template: it names the pool, or it removes the spec's own source.
  - name: takesFromPool
    expression: >-
      'templatesFrom' in variables.changed || 'templatesFrom' in variables.spec &&
      ['bootstrap', 'infrastructure'].exists(role,
        (role + 'Spec' in variables.oldSpec || role + 'Ref' in variables.oldSpec) &&
        !(role + 'Spec' in variables.spec || role + 'Ref' in variables.spec))
  # The API groups and kinds to authorize, in the order bootstrapSpec, bootstrapRef, infrastructureSpec,
  # infrastructureRef. An entry is '' if the field needs no check. A clone has its template's group, and the
  # template's kind without the Template suffix.
  - name: groups
    expression: >-
      ['bootstrapSpec', 'bootstrapRef', 'infrastructureSpec', 'infrastructureRef']
      .map(field, !(field in variables.changed) ? '' :
        field.endsWith('Ref') ? variables.spec[field].apiGroup :
        variables.spec[field].apiVersion.split('/')[0])
  - name: kinds
    expression: >-
      ['bootstrapSpec', 'bootstrapRef', 'infrastructureSpec', 'infrastructureRef']
      .map(field, !(field in variables.changed) ? '' :
        field.endsWith('Ref') && variables.spec[field].kind.endsWith('Template') ?
        variables.spec[field].kind.substring(0, variables.spec[field].kind.size() - 8).lowerAscii() :
        variables.spec[field].kind.lowerAscii())
  # Resource names are the regular plurals of the kinds. Cluster API requires this naming to find a provider's
  # CRD (see sigs.k8s.io/cluster-api/util/contract.CalculateCRDName).
  - name: resources
    expression: >-
      variables.kinds.map(kind,
        kind.matches('(ss|us|x|ch|sh)$') ? kind + 'es' :
        kind.endsWith('s') ? kind :
        kind.matches('[^aeou]y$') ? kind.substring(0, kind.size() - 1) + 'ies' :
        kind + 's')
  - name: user
    expression: "'user ' + request.userInfo.username"
  - name: where
    expression: "' in namespace ' + request.namespace"
  validations:
  - expression: >-
      variables.groups[0] == '' ||
      authorizer.group(variables.groups[0]).resource(variables.resources[0]).namespace(request.namespace).check('create').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec.bootstrapSpec: ' + variables.user + ' may not create ' + variables.resources[0] + '.' + variables.groups[0] +
      variables.where + ': use a kind that you may create, or ask an administrator for this permission'
  - expression: >-
      variables.groups[1] == '' ||
      authorizer.group(variables.groups[1]).resource(variables.resources[1]).namespace(request.namespace).check('create').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec.bootstrapRef: ' + variables.user + ' may not create ' + variables.resources[1] + '.' + variables.groups[1] +
      variables.where + ': use a template of a kind that you may create, or ask an administrator for this permission'
  - expression: >-
      variables.groups[1] == '' ||
      authorizer.group(variables.groups[1]).resource(variables.spec.bootstrapRef.kind.lowerAscii() + 's')
      .namespace(request.namespace).name(variables.spec.bootstrapRef.name).check('get').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec.bootstrapRef: ' + variables.user + ' may not get ' + variables.spec.bootstrapRef.kind.lowerAscii() + 's.' +
      variables.groups[1] + ' ' + variables.spec.bootstrapRef.name + variables.where +
      ': use a template that you may read, or ask an administrator for this permission'
  - expression: >-
      variables.groups[2] == '' ||
      authorizer.group(variables.groups[2]).resource(variables.resources[2]).namespace(request.namespace).check('create').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec.infrastructureSpec: ' + variables.user + ' may not create ' + variables.resources[2] + '.' + variables.groups[2] +
      variables.where + ': use a kind that you may create, or ask an administrator for this permission'
  - expression: >-
      variables.groups[3] == '' ||
      authorizer.group(variables.groups[3]).resource(variables.resources[3]).namespace(request.namespace).check('create').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec.infrastructureRef: ' + variables.user + ' may not create ' + variables.resources[3] + '.' + variables.groups[3] +
      variables.where + ': use a template of a kind that you may create, or ask an administrator for this permission'
  - expression: >-
      variables.groups[3] == '' ||
      authorizer.group(variables.groups[3]).resource(variables.spec.infrastructureRef.kind.lowerAscii() + 's')
      .namespace(request.namespace).name(variables.spec.infrastructureRef.name).check('get').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec.infrastructureRef: ' + variables.user + ' may not get ' + variables.spec.infrastructureRef.kind.lowerAscii() + 's.' +
      variables.groups[3] + ' ' + variables.spec.infrastructureRef.name + variables.where +
      ': use a template that you may read, or ask an administrator for this permission'
  # A policy cannot see the pool's templates, or resolve a name in the topology. A user who may patch all
  # MachineDeployments can already create Machines from these templates, by scaling the pool.
  - expression: >-
      !variables.takesFromPool ||
      authorizer.group('cluster.x-k8s.io').resource('machinedeployments').namespace(request.namespace).check('patch').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec.templatesFrom: ' + variables.user + ' may not patch all machinedeployments.cluster.x-k8s.io' + variables.where +
      ': ask an administrator for this permission. Without a ClusterClass, you can use bootstrapRef and infrastructureRef instead'
  # Every checked field affects the Machine, so any change requires permission to create Machines.
  - expression: >-
      variables.changed.size() == 0 && !variables.takesFromPool ||
      authorizer.group('cluster.x-k8s.io').resource('machines').namespace(request.namespace).check('create').allowed()
    reason: Forbidden
    messageExpression: >-
      'spec: ' + variables.user + ' may not create machines.cluster.x-k8s.io' + variables.where +
      ', and a ScheduledMachine creates Machines on your behalf: ask an administrator for this permission'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-scheduledmachine-authorization
spec:
  policyName: system-scheduledmachine-authorization
  validationActions: ["Deny"]
