# Validates the parts of the nodeTaints and schedule variables that their schemas cannot. This happens at
# admission, because failing later in a runtime hook would stop reconciliation of the Cluster's whole
# topology.
#
# Unrelated variables can have the same names, so values with a different structure are accepted. On update,
# only changed values are checked.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: system-cluster-variables
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ["cluster.x-k8s.io"]
      apiVersions: ["*"]
      operations: ["CREATE", "UPDATE"]
      resources: ["clusters"]
  matchConditions:
  - name: topology-changes
    expression: >-
      has(object.spec) && has(object.spec.topology) &&
      (oldObject == null || object.spec.topology != oldObject.?spec.?topology.orValue({}))
  variables:
  - name: topologies
    expression: "[object.spec.topology, oldObject == null ? {} : oldObject.?spec.?topology.orValue({})]"
  # The topology's variable lists. "scaled" holds the lists in which a schedule is allowed (Cluster and
  # MachineDeployments); "others" holds the rest.
  - name: scaled
    expression: >-
      variables.topologies.map(t, [t.?variables.orValue([])] +
        t.?workers.?machineDeployments.orValue([]).map(p, p.?variables.?overrides.orValue([])))
  - name: others
    expression: >-
      variables.topologies.map(t, [t.?controlPlane.?variables.?overrides.orValue([])] +
        t.?workers.?machinePools.orValue([]).map(p, p.?variables.?overrides.orValue([])))
  - name: taints
    expression: >-
      (variables.scaled[0] + variables.others[0]).map(l, l.filter(v, v.name == 'nodeTaints' && type(v.value) == list &&
        v.value.all(t, type(t) == map && has(t.key) && has(t.effect)) && !(variables.scaled[1] + variables.others[1]).exists(o, v in o)))
  - name: schedules
    expression: >-
      variables.scaled[0].map(l, l.filter(v, v.name == 'schedule' && type(v.value) == map && has(v.value.replicas) &&
        has(v.value.timezone) && !variables.scaled[1].exists(o, v in o)))
  - name: zonesExist # Evaluates to true, or fails if a time zone is unknown.
    expression: variables.schedules.all(l, l.all(v, timestamp('2026-01-01T00:00:00Z').getHours(v.value.timezone) >= 0))
  - name: misplacedSchedules
    expression: >-
      variables.others[0].map(l, l.filter(v, v.name == 'schedule' && type(v.value) == map && has(v.value.replicas) &&
        !variables.others[1].exists(o, v in o)))
  validations:
  # An unknown time zone causes an evaluation error, not false. The API server then shows the expression
  # instead of the message, so the expression repeats the message as a comment.
  - expression: |-
      // variable schedule: must be an IANA time zone that the API server knows, such as UTC or Europe/Berlin
      variables.zonesExist
    message: "variable schedule: must be an IANA time zone that the API server knows, such as UTC or Europe/Berlin"
    reason: Forbidden
  - expression: >-
      variables.taints.all(l, l.all(v, v.value.all(t, v.value.exists_one(o, o.key == t.key && o.effect == t.effect))))
    message: "variable nodeTaints: a Node has at most one taint for each key and effect: remove the duplicate"
    reason: Forbidden
  # The first list of "others" has the overrides of the control plane. A taint that is already stored there can stay.
  - expression: >-
      variables.others[0][0].all(v, v.name != 'nodeTaints' || type(v.value) != list ||
        v.value.all(t, type(t) != map || !has(t.key) || !has(t.effect) || t.effect != 'NoExecute' ||
          variables.others[1][0].exists(o, o.name == 'nodeTaints' && type(o.value) == list && t in o.value)))
    message: "variable nodeTaints: a NoExecute taint would evict the Pods of the control plane: use NoSchedule in spec.topology.controlPlane.variables.overrides"
    reason: Forbidden
  - expression: variables.misplacedSchedules.all(l, l.size() == 0)
    message: "variable schedule: a schedule scales MachineDeployments only: remove the override of the control plane or MachinePool"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: system-cluster-variables
spec:
  policyName: system-cluster-variables
  validationActions: ["Deny"]
