# Validates the parts of a ScheduledMachine that CRD rules cannot. Whether a time zone exists depends on the
# API server's time zone database; as a CRD rule, the check would make a server without that database reject
# all updates of stored objects. Patterns on map keys and values exceed the cost limit of CRD rules.
#
# On update, only changed fields are checked.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-scheduledmachine-validation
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
  - name: timezone
    expression: variables.spec.?schedule.?timezone.orValue('UTC')
  - name: sameTimezone
    expression: variables.timezone == variables.oldSpec.?schedule.?timezone.orValue('')
  - name: timezoneExists # Evaluates to true, or fails if the time zone is unknown.
    expression: timestamp('2026-01-01T00:00:00Z').getHours(variables.timezone) >= 0
  # The three fields that hold labels and annotations. A missing or null field is treated as {}.
  - name: fieldPaths
    expression: "['spec.machineTemplate', 'spec.bootstrapSpec.metadata', 'spec.infrastructureSpec.metadata']"
  - name: metadata
    expression: >-
      [variables.spec.?machineTemplate, variables.spec.?bootstrapSpec.?metadata, variables.spec.?infrastructureSpec.?metadata]
      .map(m, m.orValue(null) == null ? {} : m.value())
  - name: oldMetadata
    expression: >-
      [variables.oldSpec.?machineTemplate, variables.oldSpec.?bootstrapSpec.?metadata, variables.oldSpec.?infrastructureSpec.?metadata]
      .map(m, m.orValue(null) == null ? {} : m.value())
  - name: labels
    expression: >-
      [0, 1, 2].map(i, variables.metadata[i] == variables.oldMetadata[i] || variables.metadata[i].?labels.orValue(null) == null ?
        {} : variables.metadata[i].labels)
  - name: annotations
    expression: >-
      [0, 1, 2].map(i, variables.metadata[i] == variables.oldMetadata[i] || variables.metadata[i].?annotations.orValue(null) == null ?
        {} : variables.metadata[i].annotations)
  # Keys must be qualified names, as in object metadata. The prefix of a label key must be lowercase; the
  # prefix of an annotation key can have any case.
  - name: labelKeys
    expression: >-
      [0, 1, 2].map(i, variables.labels[i].filter(k, k.indexOf('/') > 253 ||
        !k.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
        .map(k, variables.fieldPaths[i] + ".labels: '" + k + "'")).filter(bad, bad.size() > 0)
  - name: annotationKeys
    expression: >-
      [0, 1, 2].map(i, variables.annotations[i].filter(k, k.indexOf('/') > 253 ||
        !k.matches(r'^(?i)([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[a-z0-9]([-a-z0-9_.]{0,61}[a-z0-9])?$'))
        .map(k, variables.fieldPaths[i] + ".annotations: '" + k + "'")).filter(bad, bad.size() > 0)
  - name: labelValues
    expression: >-
      [0, 1, 2].map(i, variables.labels[i].filter(k,
        !variables.labels[i][k].matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$'))
        .map(k, variables.fieldPaths[i] + ".labels['" + k + "']: '" + variables.labels[i][k] + "'")).filter(bad, bad.size() > 0)
  # Key prefixes that Kubernetes, Cluster API and this provider use to track their objects. Other
  # 5spot.finos.org keys are allowed, because manifests written for FINOS 5-Spot use some. The controller and the
  # kubectl plugin have the same list.
  - name: reserved
    expression: >-
      ['kubernetes.io/', 'k8s.io/', 'cluster.x-k8s.io/', '5spot.finos.org/scheduled-machine', '5spot.finos.org/source-hash',
      '5spot.finos.org/applied-taints', '5spot.finos.org/shutdown-since', '5spot.finos.org/from-pool']
  - name: reservedKeys
    expression: >-
      [0, 1, 2].map(i, variables.labels[i].filter(k, variables.reserved.exists(r, k.startsWith(r))).map(k, variables.fieldPaths[i] + ".labels: '" + k + "'") +
        variables.annotations[i].filter(k, variables.reserved.exists(r, k.startsWith(r))).map(k, variables.fieldPaths[i] + ".annotations: '" + k + "'"))
        .filter(bad, bad.size() > 0)
  # The contract does not prescribe the name of a machine's kind, so only the usual names of other roles are rejected.
  # The controller has the same pattern.
  - name: otherRoles
    expression: >-
      ['bootstrapSpec', 'bootstrapRef', 'infrastructureSpec', 'infrastructureRef'].filter(field,
        variables.spec[?field].?kind.orValue('').matches('(Cluster|ControlPlane|MachinePool)(Template)?$') &&
        variables.spec[?field].?kind != variables.oldSpec[?field].?kind)
  # An object that is created with a finalizer comes from clusterctl move or a backup, so its name and its kinds are not
  # checked.
  - name: restored
    expression: oldObject == null && object.metadata.?finalizers.orValue([]).size() > 0
  validations:
  - expression: variables.restored || variables.otherRoles.size() == 0
    messageExpression: >-
      'spec.' + variables.otherRoles[0] + '.kind: this kind describes a cluster, a control plane or a MachinePool: ' +
      "use the provider's kind for one Machine"
    reason: Forbidden
  - expression: variables.restored || oldObject != null || object.metadata.name.size() <= 63
    message: "metadata.name: must be at most 63 characters, because the Machine gets the same name, which is used as a hostname and a label value"
    reason: Forbidden
  # An unknown time zone causes an evaluation error, not false. The API server then shows the expression
  # instead of the message, so the expression repeats the message as a comment.
  - expression: |-
      // spec.schedule.timezone: must be an IANA time zone that the API server knows, such as UTC or Europe/Berlin
      variables.sameTimezone || variables.timezoneExists
    message: "spec.schedule.timezone: must be an IANA time zone that the API server knows, such as UTC or Europe/Berlin"
    reason: Forbidden
  - expression: variables.labelKeys.size() == 0
    messageExpression: >-
      variables.labelKeys[0][0] + ' is not a label key: use at most 63 letters, digits, "-", "_" or ".", beginning and ending' +
      ' with a letter or digit, after an optional DNS name and a slash, such as team or example.com/team'
    reason: Forbidden
  - expression: variables.annotationKeys.size() == 0
    messageExpression: >-
      variables.annotationKeys[0][0] + ' is not an annotation key: use at most 63 letters, digits, "-", "_" or ".", beginning and' +
      ' ending with a letter or digit, after an optional DNS name and a slash, such as team or example.com/team'
    reason: Forbidden
  - expression: variables.labelValues.size() == 0
    messageExpression: >-
      variables.labelValues[0][0] + ' is not a label value: use at most 63 letters, digits, "-", "_" or ".", beginning and' +
      ' ending with a letter or digit'
    reason: Forbidden
  - expression: variables.reservedKeys.size() == 0
    messageExpression: >-
      variables.reservedKeys[0][0] + ' is reserved: use a key without a prefix, or with a domain of your own, such as example.com/team'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-scheduledmachine-validation
spec:
  policyName: system-scheduledmachine-validation
  validationActions: ["Deny"]
