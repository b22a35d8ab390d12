---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
    clusterctl.cluster.x-k8s.io: ""
    clusterctl.cluster.x-k8s.io/move: ""
  name: nodegates.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: NodeGate
    listKind: NodeGateList
    plural: nodegates
    singular: nodegate
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.verdict.severity
      name: Severity
      type: string
    - jsonPath: .status.verdict.reason
      name: Verdict
      type: string
    - jsonPath: .status.clusters
      name: Clusters
      type: integer
    - jsonPath: .status.nodes
      name: Nodes
      type: integer
    - jsonPath: .status.gatedNodes
      name: Gated
      type: integer
    - jsonPath: .status.unprotectedNodes
      name: Unprotected
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.taint.key
      name: Taint
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          NodeGate keeps Pods off the Nodes of the selected Clusters until the listed DaemonSets are ready on
          them. It taints a Node when the Node joins, when it reboots, and when a DaemonSet's Pod fails.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec is the desired state of the NodeGate.
            properties:
              clusterSelector:
                description: |-
                  clusterSelector selects Clusters in the same namespace by their labels. An empty
                  selector, {}, selects all of them.
                properties:
                  matchExpressions:
                    description: matchExpressions is a list of label selector requirements.
                      The requirements are ANDed.
                    items:
                      description: |-
                        A label selector requirement is a selector that contains values, a key, and an operator that
                        relates the key and values.
                      properties:
                        key:
                          description: key is the label key that the selector applies
                            to.
                          type: string
                        operator:
                          description: |-
                            operator represents a key's relationship to a set of values.
                            Valid operators are In, NotIn, Exists and DoesNotExist.
                          type: string
                        values:
                          description: |-
                            values is an array of string values. If the operator is In or NotIn,
                            the values array must be non-empty. If the operator is Exists or DoesNotExist,
                            the values array must be empty. This array is replaced during a strategic
                            merge patch.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  matchLabels:
                    additionalProperties:
                      type: string
                    description: |-
                      matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                      map is equivalent to an element of matchExpressions, whose key field is "key", the
                      operator is "In", and the values array contains only "value". The requirements are ANDed.
                    type: object
                type: object
                x-kubernetes-map-type: atomic
                x-kubernetes-validations:
                - fieldPath: .matchExpressions
                  message: operator must be In or NotIn with values, or Exists or
                    DoesNotExist without values
                  rule: '!has(self.matchExpressions) || self.matchExpressions.all(e,
                    e.operator in [''In'', ''NotIn''] ? has(e.values) && size(e.values)
                    > 0 : e.operator in [''Exists'', ''DoesNotExist''] && (!has(e.values)
                    || size(e.values) == 0))'
              daemonSets:
                description: |-
                  daemonSets lists the DaemonSets to wait for. A Node waits only for the DaemonSets that run a Pod
                  on it. Each DaemonSet must tolerate the taint. The field is required unless nodeConditions is set.
                items:
                  description: NodeGateDaemonSet selects DaemonSets in a workload
                    cluster, either by name or by label.
                  properties:
                    csiDriver:
                      description: |-
                        csiDriver is the name of a CSI driver, such as ebs.csi.aws.com. If it is set, the DaemonSet is
                        ready on a Node only if the Node's CSINode object also lists this driver.
                      maxLength: 63
                      minLength: 1
                      type: string
                    minReadySeconds:
                      description: |-
                        minReadySeconds is how long a Pod must have been Ready before it counts. Set it if the Pod has no
                        readiness probe. The larger of this value and the DaemonSet's own minReadySeconds applies. Defaults
                        to 0. The maximum is 300.
                      format: int32
                      maximum: 300
                      minimum: 0
                      type: integer
                    name:
                      description: name is the name of the DaemonSet.
                      maxLength: 253
                      minLength: 1
                      type: string
                    namespace:
                      description: namespace is the namespace of the DaemonSet in
                        the workload cluster.
                      maxLength: 63
                      minLength: 1
                      type: string
                    selector:
                      description: |-
                        selector selects DaemonSets in the namespace by their own labels, not by the labels of their Pods.
                        An empty selector, {}, selects all of them.
                      properties:
                        matchExpressions:
                          description: matchExpressions is a list of label selector
                            requirements. The requirements are ANDed.
                          items:
                            description: |-
                              A label selector requirement is a selector that contains values, a key, and an operator that
                              relates the key and values.
                            properties:
                              key:
                                description: key is the label key that the selector
                                  applies to.
                                type: string
                              operator:
                                description: |-
                                  operator represents a key's relationship to a set of values.
                                  Valid operators are In, NotIn, Exists and DoesNotExist.
                                type: string
                              values:
                                description: |-
                                  values is an array of string values. If the operator is In or NotIn,
                                  the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                  the values array must be empty. This array is replaced during a strategic
                                  merge patch.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: |-
                            matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                            map is equivalent to an element of matchExpressions, whose key field is "key", the
                            operator is "In", and the values array contains only "value". The requirements are ANDed.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                  required:
                  - namespace
                  type: object
                  x-kubernetes-validations:
                  - message: set exactly one of name and selector
                    rule: has(self.name) != has(self.selector)
                maxItems: 10
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              dryRun:
                description: |-
                  dryRun makes the NodeGate report which Nodes it would taint, without tainting them. Turning it on
                  removes the taints that the NodeGate has added. Defaults to false.
                type: boolean
              gracePeriod:
                default: 30s
                description: |-
                  gracePeriod is how long a DaemonSet may be unready on a running Node before the Node is tainted.
                  It should be longer than a rolling update needs to replace one Pod. New and rebooted Nodes are
                  tainted immediately. Defaults to 30s. It must be between 1s and 1h.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be a duration between 1s and 1h, such as 30s or 2m
                  rule: self.matches(r'^([0-9]{1,5}([.][0-9]+)?(ms|s|m|h))+$') &&
                    duration(self) >= duration('1s') && duration(self) <= duration('1h')
              maxGated:
                anyOf:
                - type: integer
                - type: string
                default: 20%
                description: |-
                  maxGated limits how many Nodes of one Cluster are tainted when Pods fail, so that a cluster-wide
                  fault does not make every Node unschedulable. The value is a number of Nodes or a percentage, which
                  is rounded up. Defaults to 20%. New and rebooted Nodes are tainted regardless of the limit, but
                  count toward it. With 0, only new and rebooted Nodes are tainted.
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - message: must be a number of nodes, such as 2, or a percentage,
                    such as 20%
                  rule: 'type(self) == int ? self >= 0 && self <= 100000 : self.matches(r''^(100|[1-9]?[0-9])%$'')'
              nodeConditions:
                description: |-
                  nodeConditions lists the Node conditions to wait for, such as those of node-problem-detector. After a
                  reboot, a condition counts only when its lastHeartbeatTime has been updated.
                items:
                  description: NodeGateCondition is a condition that a Node must have.
                  properties:
                    status:
                      description: status is the required status, "True" or "False".
                        A Node that lacks the condition has neither.
                      enum:
                      - "True"
                      - "False"
                      type: string
                    type:
                      description: type is the type of the condition, such as nvidia.com/GPUReady.
                      maxLength: 316
                      minLength: 1
                      type: string
                  required:
                  - status
                  - type
                  type: object
                maxItems: 10
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              nodeSelector:
                description: |-
                  nodeSelector selects the Nodes that the gate applies to. A selected Node waits even if none of the
                  DaemonSets targets it yet. Use labels that a Node has when it registers. By default, the gate applies to
                  the Nodes that run one of the DaemonSets, or to all Nodes if daemonSets is omitted.
                properties:
                  matchExpressions:
                    description: matchExpressions is a list of label selector requirements.
                      The requirements are ANDed.
                    items:
                      description: |-
                        A label selector requirement is a selector that contains values, a key, and an operator that
                        relates the key and values.
                      properties:
                        key:
                          description: key is the label key that the selector applies
                            to.
                          type: string
                        operator:
                          description: |-
                            operator represents a key's relationship to a set of values.
                            Valid operators are In, NotIn, Exists and DoesNotExist.
                          type: string
                        values:
                          description: |-
                            values is an array of string values. If the operator is In or NotIn,
                            the values array must be non-empty. If the operator is Exists or DoesNotExist,
                            the values array must be empty. This array is replaced during a strategic
                            merge patch.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  matchLabels:
                    additionalProperties:
                      type: string
                    description: |-
                      matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                      map is equivalent to an element of matchExpressions, whose key field is "key", the
                      operator is "In", and the values array contains only "value". The requirements are ANDed.
                    type: object
                type: object
                x-kubernetes-map-type: atomic
                x-kubernetes-validations:
                - fieldPath: .matchExpressions
                  message: operator must be In or NotIn with values, or Exists or
                    DoesNotExist without values
                  rule: '!has(self.matchExpressions) || self.matchExpressions.all(e,
                    e.operator in [''In'', ''NotIn''] ? has(e.values) && size(e.values)
                    > 0 : e.operator in [''Exists'', ''DoesNotExist''] && (!has(e.values)
                    || size(e.values) == 0))'
              taint:
                description: taint is the taint that keeps Pods off a Node until the
                  DaemonSets are ready on it.
                properties:
                  key:
                    description: |-
                      key is the taint's key, such as example.com/cni-not-ready. The NodeGate adds the taint with the
                      value true and the effect NoSchedule. It removes NoSchedule and NoExecute taints with this key,
                      regardless of who added them. The key must have a domain and end in not-ready. It is immutable.
                    maxLength: 317
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be a domain, a slash and a name of at most 63
                        characters that ends in not-ready, such as example.com/cni-not-ready
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/([A-Za-z0-9][-A-Za-z0-9_.]{0,53})?not-ready$')
                        && self.indexOf('/') <= 253
                    - message: 'this prefix is reserved: use a domain of your own,
                        the agent''s own key such as aether.io/agent-not-ready, startup-taint.cluster-autoscaler.kubernetes.io
                        or readiness.k8s.io'
                      rule: self.startsWith('startup-taint.cluster-autoscaler.kubernetes.io/')
                        || self.startsWith('readiness.k8s.io/') || !self.matches(r'^(5spot\.finos\.org|aether\.io|node\.cluster\.x-k8s\.io|([^/]*\.)?(kubernetes\.io|k8s\.io))/')
                        || self == 'aether.io/agent-not-ready'
                    - message: 'is immutable: create a NodeGate with the new key,
                        then delete this one'
                      rule: self == oldSelf
                required:
                - key
                type: object
              timeout:
                description: |-
                  timeout is how long a Node may wait after it started or after a failure. The taint is then removed, and
                  Ready is False. This also opens a Node that is broken. The time does not count while the Node is unreachable.
                  By default, a Node is released only after 10 minutes in which no comparable Node was ready. The value must be
                  longer than gracePeriod and minReadySeconds, and at most 24h.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be a duration of at most 24h, such as 20m
                  rule: self.matches(r'^([0-9]{1,5}([.][0-9]+)?(ms|s|m|h))+$') &&
                    duration(self) <= duration('24h')
            required:
            - clusterSelector
            - taint
            type: object
            x-kubernetes-validations:
            - fieldPath: .daemonSets
              message: 'the gate has nothing to wait for: set daemonSets, nodeConditions
                or both'
              rule: has(self.daemonSets) || has(self.nodeConditions)
            - fieldPath: .timeout
              message: 'must be longer than gracePeriod, which defaults to 30s: increase
                timeout or decrease gracePeriod'
              rule: '!has(self.timeout) || !has(self.gracePeriod) || duration(self.timeout)
                > duration(self.gracePeriod)'
            - fieldPath: .timeout
              message: 'must be longer than every minReadySeconds in daemonSets: increase
                timeout or decrease minReadySeconds'
              rule: '!has(self.timeout) || !has(self.daemonSets) || self.daemonSets.all(d,
                !has(d.minReadySeconds) || duration(self.timeout).getSeconds() > d.minReadySeconds)'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the NodeGate.
            properties:
              clusterStatuses:
                description: clusterStatuses describes up to 2,000 of the Clusters,
                  in the order of their names.
                items:
                  description: NodeGateClusterStatus is the state of a NodeGate in
                    one Cluster.
                  properties:
                    gatedNodes:
                      description: gatedNodes is the number of Nodes that have the
                        taint, or would have it in a dry run. It is absent if it is
                        0.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    name:
                      description: name is the name of the Cluster.
                      maxLength: 253
                      type: string
                    reason:
                      description: |-
                        reason is the reason of the Cluster's most important problem, even if the list of problems omits it. It is
                        absent if the Cluster has no problem.
                      maxLength: 63
                      type: string
                    since:
                      description: since is the start of the longest wait among the
                        Cluster's gated Nodes.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    verdict:
                      description: verdict is the most important fact about the NodeGate
                        in this Cluster.
                      properties:
                        basis:
                          description: |-
                            basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, all
                            verdicts of the object are outdated. It is the 32-bit FNV-1a hash
                            of the type, status and reason of each condition, as 8 hexadecimal digits.
                          maxLength: 8
                          type: string
                        message:
                          description: message explains the reason. In an entry of
                            poolStatuses, it is absent if the entry has the same message.
                          maxLength: 1024
                          type: string
                        reason:
                          description: reason names the fact, such as NodeMissing.
                          maxLength: 1024
                          type: string
                        severity:
                          description: severity is OK, Progressing, Warning, Unknown
                            or Problem, from best to worst.
                          enum:
                          - OK
                          - Progressing
                          - Warning
                          - Unknown
                          - Problem
                          type: string
                      required:
                      - severity
                      type: object
                  required:
                  - name
                  type: object
                maxItems: 2000
                type: array
                x-kubernetes-list-type: atomic
              clusters:
                description: clusters is the number of selected Clusters.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              conditions:
                description: |-
                  conditions describe the current state of the NodeGate. The types are Ready, Stalled and Paused.
                  Ready is True when the NodeGate works in every selected Cluster, even if it has tainted some Nodes.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              gatedNodes:
                description: |-
                  gatedNodes is the number of Nodes that have the taint. In a dry run, it is the number of Nodes
                  that would have it.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              nodes:
                description: nodes is the number of Nodes that the gate applies to
                  or that have the taint.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              observedGeneration:
                description: |-
                  observedGeneration is the metadata.generation that this status describes. It is -1 until
                  the controller first reconciles the NodeGate.
                format: int64
                minimum: -1
                type: integer
              problems:
                description: |-
                  problems lists up to 20 problems: first those that make Ready False, then other gated and
                  unprotected Nodes.
                items:
                  description: NodeGateProblem describes a problem with a Cluster
                    or with one of its Nodes.
                  properties:
                    cluster:
                      description: cluster is the name of the Cluster.
                      maxLength: 253
                      type: string
                    message:
                      description: message describes the problem.
                      maxLength: 8192
                      type: string
                    node:
                      description: node is the name of the Node. It is empty if the
                        problem affects the whole Cluster.
                      maxLength: 253
                      type: string
                    pod:
                      description: pod is the Pod that the Node waits for, as namespace/name.
                        It is empty if there is no such Pod.
                      maxLength: 317
                      type: string
                    reason:
                      description: reason identifies the kind of problem, such as
                        Gated or DaemonSetNotFound.
                      maxLength: 63
                      type: string
                    since:
                      description: |-
                        since is the time from which a gated Node has waited. It is absent for other problems, in a dry run, and
                        while the Node is unreachable, for example because its host is off.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                  required:
                  - cluster
                  - reason
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              unprotectedNodes:
                description: |-
                  unprotectedNodes is the number of Nodes that are not tainted although a DaemonSet has been unready
                  on them for longer than the grace period, for example because maxGated is reached.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              verdict:
                description: verdict is the most important fact about the NodeGate
                  in any Cluster.
                properties:
                  basis:
                    description: |-
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, all
                      verdicts of the object are outdated. It is the 32-bit FNV-1a hash
                      of the type, status and reason of each condition, as 8 hexadecimal digits.
                    maxLength: 8
                    type: string
                  message:
                    description: message explains the reason. In an entry of poolStatuses,
                      it is absent if the entry has the same message.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason names the fact, such as NodeMissing.
                    maxLength: 1024
                    type: string
                  severity:
                    description: severity is OK, Progressing, Warning, Unknown or
                      Problem, from best to worst.
                    enum:
                    - OK
                    - Progressing
                    - Warning
                    - Unknown
                    - Problem
                    type: string
                required:
                - severity
                type: object
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
