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
  name: scheduledpools.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: ScheduledPool
    listKind: ScheduledPoolList
    plural: scheduledpools
    shortNames:
    - sp
    singular: scheduledpool
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.clusterName
      name: Cluster
      type: string
    - jsonPath: .status.verdict.severity
      name: Severity
      type: string
    - jsonPath: .status.verdict.reason
      name: Verdict
      type: string
    - jsonPath: .status.desiredReplicas
      name: Desired
      type: integer
    - jsonPath: .status.readyNodes
      name: Nodes
      type: integer
    - jsonPath: .status.nextSizeTime
      name: Next Change
      type: string
    - jsonPath: .status.nextSize
      name: To
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.pools
      name: Pools
      priority: 1
      type: integer
    - jsonPath: .status.inSchedule
      name: In Schedule
      priority: 1
      type: boolean
    - jsonPath: .status.nextChange
      name: Next Transition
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
      name: Why
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ScheduledPool scales existing MachineDeployments or MachinePools on a schedule. It sets either their
          replicas or their cluster-autoscaler bounds. It leaves pools alone that run a control plane or etcd.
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
            description: spec is the desired state of the ScheduledPool.
            properties:
              clusterName:
                description: |-
                  clusterName is the name of the Cluster, in the same namespace, that the pools belong to. It can be
                  omitted only with clusterSelector, or with a selector that is not empty. That selector then matches pools of
                  all Clusters in the namespace.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'must be the name of a Cluster: 1 to 63 letters, digits,
                    ''.'', ''_'' or ''-'', beginning with a letter or digit'
                  rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')
              clusterSelector:
                description: |-
                  clusterSelector selects Clusters in the same namespace by their labels. All their worker pools
                  are scaled, unless poolSelector is set. It must not be empty, and cannot be combined with
                  clusterName, machineDeployment, machinePool or selector.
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
                - message: 'must not be empty: select the Clusters by a label, such
                    as matchLabels: {environment: dev}'
                  rule: has(self.matchLabels) && size(self.matchLabels) > 0 || has(self.matchExpressions)
                    && size(self.matchExpressions) > 0
                - fieldPath: .matchExpressions
                  message: operator must be In or NotIn with values, or Exists or
                    DoesNotExist without values
                  rule: '!has(self.matchExpressions) || self.matchExpressions.all(e,
                    e.operator in [''In'', ''NotIn''] ? has(e.values) && size(e.values)
                    > 0 : e.operator in [''Exists'', ''DoesNotExist''] && (!has(e.values)
                    || size(e.values) == 0))'
              gracefulShutdownTimeout:
                description: |-
                  gracefulShutdownTimeout is the grace period between the end of the window and the drain of the surplus
                  Nodes. If the window reopens during this period, the Machines keep running. The value is a duration of at
                  most 24h, such as 30s, 5m or 1h30m. Defaults to 0s.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be a duration of at most 24h in hours, minutes and
                    seconds, such as 30s, 5m or 1h30m
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              inside:
                description: |-
                  inside is the size of each pool while the schedule is active. If it is omitted, the pools hibernate:
                  each returns to the size that it had before the schedule became inactive. If several ScheduledPools match
                  a pool, the largest size applies.
                properties:
                  max:
                    description: max is the upper bound for the cluster-autoscaler.
                      A larger pool is scaled down to it. It requires min.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  min:
                    description: |-
                      min is the lower bound for the cluster-autoscaler. A smaller pool is scaled up to it, unless it hibernates.
                      It requires max.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  replicas:
                    description: |-
                      replicas is the number of Machines. If the pool has cluster-autoscaler annotations, both bounds are set
                      to this number, except that hibernation raises neither. It cannot be combined with min or max.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: set either replicas, or both min and max
                  rule: 'has(self.replicas) ? !has(self.min) && !has(self.max) : has(self.min)
                    && has(self.max)'
                - fieldPath: .max
                  message: must not be less than min
                  rule: '!has(self.min) || !has(self.max) || self.min <= self.max'
              machineDeployment:
                description: |-
                  machineDeployment is the MachineDeployment to scale. The value is either the name of the object or its
                  name in the Cluster's topology. Exactly one of machineDeployment, machinePool, selector and clusterSelector
                  must be set.
                maxLength: 253
                minLength: 1
                type: string
              machinePool:
                description: |-
                  machinePool is the MachinePool to scale. The value is either the name of the object or its name in the
                  Cluster's topology.
                maxLength: 253
                minLength: 1
                type: string
              nodeDrainTimeout:
                description: |-
                  nodeDrainTimeout limits the drain of the Node of each Machine that the schedule removes. It
                  applies to the Machines of a rollout or a remediation only if the schedule scales their pool to 0. The value
                  is a duration of at most 24h, such as 10m. With 0s or no value, the drain never times out. The field is
                  required if outside is 0, unless machinePool is set. After a timeout, the manager deletes the remaining Pods,
                  even if they have a disruption budget. The host waits for them for at most one more minute, or not at all with 1s.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be a duration of at most 24h in hours, minutes and
                    seconds, such as 30s, 5m or 1h30m
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              nodeTaints:
                description: |-
                  nodeTaints are the taints to apply to the Nodes of each pool, both inside and outside the schedule. A change
                  replaces no Machine. The taints of all ScheduledPools that match a pool, and of its ClusterClass variable,
                  are merged. Taints set by other users or controllers are never modified.
                  With NoSchedule or NoExecute, a new Node is held until it has these taints. A Pod that overtakes a NoSchedule taint
                  is evicted if it can be replaced without a loss.
                items:
                  description: NodeTaint is a taint, identified by key and effect.
                  properties:
                    effect:
                      description: |-
                        effect is NoSchedule, PreferNoSchedule or NoExecute. NoExecute also evicts every Pod on the Node that
                        does not tolerate the taint, including DaemonSet Pods.
                      enum:
                      - NoSchedule
                      - PreferNoSchedule
                      - NoExecute
                      type: string
                    key:
                      description: |-
                        key is the taint key. It consists of an optional DNS prefix and a slash, followed by a name of at most
                        63 characters. The prefixes used by Kubernetes, Cluster API, Aether and 5-Spot are reserved.
                        A key that ends in not-ready is not applied, because it belongs to an agent that removes it.
                      maxLength: 317
                      minLength: 1
                      type: string
                    value:
                      description: value is the taint value. It must be a valid label
                        value of at most 63 characters.
                      maxLength: 63
                      nullable: true
                      type: string
                  required:
                  - effect
                  - key
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .key
                    message: 'must be a qualified name, such as workload or example.com/workload:
                      an optional DNS name of at most 253 characters and a slash,
                      then at most 63 letters, digits, ''-'', ''_'' or ''.'', beginning
                      and ending with a letter or digit'
                    rule: '!has(self.key) || self.key.matches(r''^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')
                      && self.key.indexOf(''/'') <= 253'
                  - fieldPath: .key
                    messageExpression: 'self.key.startsWith("node-role.kubernetes.io/")
                      ? "node roles are set with labels: add the role to spec.template.metadata.labels
                      of the pool and use a different key for the taint. In a Cluster
                      topology, add the role to metadata.labels of the MachineDeployment,
                      MachinePool or control plane instead" : "this prefix is reserved
                      (5spot.finos.org, kubernetes.io and k8s.io with their subdomains,
                      aether.io, node.cluster.x-k8s.io): use a key without a prefix,
                      or with a domain of your own, such as example.com/workload"'
                    rule: '!has(self.key) || !self.key.matches(r''^(5spot\.finos\.org|aether\.io|node\.cluster\.x-k8s\.io|([^/]*\.)?(kubernetes\.io|k8s\.io))/'')'
                  - fieldPath: .value
                    message: 'must be empty or a valid label value, such as batch:
                      at most 63 letters, digits, ''-'', ''_'' or ''.'', beginning
                      and ending with a letter or digit'
                    rule: '!has(self.value) || self.value.matches(r''^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'')'
                maxItems: 50
                type: array
                x-kubernetes-list-map-keys:
                - key
                - effect
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: 'a Node has at most one taint for each key and effect:
                    remove the duplicate entry or change its effect'
                  rule: self.all(t, !has(t.key) || !has(t.effect) || self.exists_one(u,
                    has(u.key) && has(u.effect) && u.key == t.key && u.effect == t.effect))
              outside:
                description: |-
                  outside is the size of each pool while the schedule is inactive. Without inside, it is a ceiling: it lowers
                  the pool's own replicas and autoscaler bounds, and never raises them. If outside is omitted, the schedule
                  only raises each pool to the size in inside while it is active. At least one of inside and outside must be set.
                properties:
                  max:
                    description: max is the upper bound for the cluster-autoscaler.
                      A larger pool is scaled down to it. It requires min.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  min:
                    description: |-
                      min is the lower bound for the cluster-autoscaler. A smaller pool is scaled up to it, unless it hibernates.
                      It requires max.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  replicas:
                    description: |-
                      replicas is the number of Machines. If the pool has cluster-autoscaler annotations, both bounds are set
                      to this number, except that hibernation raises neither. It cannot be combined with min or max.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: set either replicas, or both min and max
                  rule: 'has(self.replicas) ? !has(self.min) && !has(self.max) : has(self.min)
                    && has(self.max)'
                - fieldPath: .max
                  message: must not be less than min
                  rule: '!has(self.min) || !has(self.max) || self.min <= self.max'
              poolSelector:
                description: |-
                  poolSelector chooses among the pools of the Clusters in clusterSelector by the pools' own labels, for example
                  to leave out system pools. It requires clusterSelector. By default, all pools are selected.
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
              schedule:
                description: schedule defines when the pools have the size in inside.
                properties:
                  coversUntil:
                    description: |-
                      coversUntil is the last day for which the list of exceptions is complete, as YYYY-MM-DD. It is used to warn
                      before a holiday list runs out, and does not change when the schedule is active. In a schedule that has only
                      exceptions, it defaults to the last date in the list. Use 9999-12-31 for a list that needs no renewal.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                        ? "contains a typographic dash: use an ASCII hyphen, as in
                        2026-12-24" : "must be a valid date as YYYY-MM-DD, such as
                        2026-12-24"'
                      rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                        || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                  daysOfWeek:
                    description: |-
                      daysOfWeek lists the days on which the schedule is active. Each entry is a weekday (mon to sun), a range
                      (mon-fri) or a comma-separated list (mon-wed,fri). A range can wrap around the weekend (fri-mon).
                    items:
                      maxLength: 128
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                          ? "contains a typographic dash: use an ASCII hyphen, as
                          in mon-fri" : self.contains(''#'') ? "days have no cron
                          syntax: use repeat.nthOfMonth, such as repeat: {days: [sun],
                          nthOfMonth: [3]} for the third Sunday of each month" : "must
                          be weekdays in lower case (mon, tue, wed, thu, fri, sat,
                          sun), ranges such as mon-fri, or comma-separated lists such
                          as mon-wed,fri"'
                        rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                    maxItems: 50
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  enabled:
                    default: true
                    description: |-
                      enabled can be set to false to disable the schedule. No new Machine is then created, and an existing one
                      keeps running unless whenDisabled is Stop. Defaults to true.
                    type: boolean
                  exceptions:
                    description: |-
                      exceptions make the schedule active or inactive on specific dates, in the schedule's time zone. If
                      exceptions overlap, the later entry takes precedence.
                    items:
                      description: |-
                        Exception makes a schedule active or inactive for a range of dates, or on recurring dates. Without repeat, the
                        exception covers one continuous period, from the start time on the first day to the end time on the last
                        day.
                      properties:
                        active:
                          description: active specifies whether the schedule is active
                            (true) or inactive (false) during the exception.
                          type: boolean
                        end:
                          description: |-
                            end is the time on the last day at which the exception ends (exclusive), as HH:MM. Defaults to the end
                            of that day. An exception that ends at 23:59 also lasts until then.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: must be a time of day as HH:MM, from 00:00 to
                              23:59; omit 'end' to include the rest of the day
                            rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                        from:
                          description: from is the first day of the exception (inclusive),
                            as YYYY-MM-DD. It is required unless repeat is set.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                              ? "contains a typographic dash: use an ASCII hyphen,
                              as in 2026-12-24" : "must be a valid date as YYYY-MM-DD,
                              such as 2026-12-24"'
                            rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                              || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                        name:
                          description: |-
                            name describes the exception, such as Christmas Day. It appears in conditions and in the output of the
                            kubectl plugin.
                          maxLength: 100
                          type: string
                        repeat:
                          description: |-
                            repeat applies the exception on recurring dates, such as 25 December of every year. from and to optionally
                            limit those dates. start and end apply on each date. If end is not later than start, each occurrence ends on
                            the following day.
                          properties:
                            businessDaysOfMonth:
                              description: |-
                                businessDaysOfMonth selects business days by their position in the month: 1 is the first and -1 is the last.
                                A business day is a weekday in days that no exception of the schedule turns off for the whole day.
                                Exceptions that use businessDaysOfMonth themselves do not affect the count.
                              items:
                                format: int32
                                type: integer
                                x-kubernetes-validations:
                                - message: must be 1 to 31, or -1 to -31 to count
                                    from the end of the month
                                  rule: self != 0 && self >= -31 && self <= 31
                              maxItems: 31
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            days:
                              description: |-
                                days lists days of the week, in the same format as daysOfWeek. Defaults to every day. With
                                businessDaysOfMonth, it defines the working week and defaults to mon-fri.
                              items:
                                maxLength: 32
                                type: string
                                x-kubernetes-validations:
                                - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                                    ? "contains a typographic dash: use an ASCII hyphen,
                                    as in mon-fri" : self.contains(''#'') ? "days
                                    have no cron syntax: use repeat.nthOfMonth, such
                                    as repeat: {days: [sun], nthOfMonth: [3]} for
                                    the third Sunday of each month" : "must be weekdays
                                    in lower case (mon, tue, wed, thu, fri, sat, sun),
                                    ranges such as mon-fri, or comma-separated lists
                                    such as mon-wed,fri"'
                                  rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                              maxItems: 7
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            daysOfMonth:
                              description: |-
                                daysOfMonth lists days of the month, from 1 to 31. Negative numbers count from the end, so -1 is the last
                                day. A month that has no such day is skipped.
                              items:
                                format: int32
                                type: integer
                                x-kubernetes-validations:
                                - message: must be 1 to 31, or -1 to -31 to count
                                    from the end of the month
                                  rule: self != 0 && self >= -31 && self <= 31
                              maxItems: 31
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            everyWeeks:
                              description: everyWeeks selects every nth week, so 2
                                means every other week. It requires days and startingOn.
                              format: int32
                              maximum: 104
                              minimum: 1
                              type: integer
                            months:
                              description: months lists months of the year, one per
                                item, such as [jun, jul, aug]. Ranges are not allowed.
                                Defaults to every month.
                              items:
                                enum:
                                - jan
                                - feb
                                - mar
                                - apr
                                - may
                                - jun
                                - jul
                                - aug
                                - sep
                                - oct
                                - nov
                                - dec
                                maxLength: 16
                                type: string
                              maxItems: 12
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            nthOfMonth:
                              description: |-
                                nthOfMonth selects occurrences of each weekday in days, from 1 to 5. Negative numbers count from the end.
                                With days set to tue, 2 is the second Tuesday of the month and -1 is the last.
                              items:
                                format: int32
                                type: integer
                                x-kubernetes-validations:
                                - message: must be 1 to 5, or -1 to -5 to count from
                                    the end of the month
                                  rule: self != 0 && self >= -5 && self <= 5
                              maxItems: 5
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            startingOn:
                              description: |-
                                startingOn is the first day of the first week that everyWeeks selects, as YYYY-MM-DD. It can be any day of
                                the week. Earlier dates never match.
                              maxLength: 32
                              type: string
                              x-kubernetes-validations:
                              - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                                  ? "contains a typographic dash: use an ASCII hyphen,
                                  as in 2026-12-24" : "must be a valid date as YYYY-MM-DD,
                                  such as 2026-12-24"'
                                rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                                  || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                          type: object
                          x-kubernetes-validations:
                          - message: set at least one of days, months, daysOfMonth
                              and businessDaysOfMonth
                            rule: has(self.days) || has(self.months) || has(self.daysOfMonth)
                              || has(self.businessDaysOfMonth)
                          - message: set at most one of daysOfMonth, nthOfMonth, businessDaysOfMonth
                              and everyWeeks
                            rule: '[has(self.daysOfMonth), has(self.nthOfMonth), has(self.businessDaysOfMonth),
                              has(self.everyWeeks)].filter(isSet, isSet).size() <=
                              1'
                          - fieldPath: .days
                            message: 'days is required with nthOfMonth or everyWeeks:
                              list the weekdays, such as tue'
                            rule: has(self.days) || (!has(self.nthOfMonth) && !has(self.everyWeeks))
                          - fieldPath: .startingOn
                            message: set everyWeeks and startingOn together
                            rule: has(self.everyWeeks) == has(self.startingOn)
                          - message: 'no date matches this rule, because the months
                              are too short: use -1 in daysOfMonth for the last day'
                            rule: '!has(self.months) || !has(self.daysOfMonth) ||
                              self.months.exists(m, !(m in [''feb'', ''apr'', ''jun'',
                              ''sep'', ''nov''])) || self.daysOfMonth.exists(d, d
                              >= -29 && d <= 29) || (self.months.exists(m, m != ''feb'')
                              && self.daysOfMonth.exists(d, d == 30 || d == -30))'
                        start:
                          description: |-
                            start is the time on the first day at which the exception begins (inclusive), as HH:MM. Defaults to the
                            beginning of that day.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: must be a time of day as HH:MM, from 00:00 to
                              23:59
                            rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                        to:
                          description: |-
                            to is the last day of the exception (inclusive), as YYYY-MM-DD. Defaults to from. With repeat, the default is
                            to repeat indefinitely.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                              ? "contains a typographic dash: use an ASCII hyphen,
                              as in 2026-12-24" : "must be a valid date as YYYY-MM-DD,
                              such as 2026-12-24"'
                            rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                              || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                      required:
                      - active
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .from
                        message: set 'from' to the first day of the exception, or
                          set repeat
                        reason: FieldValueRequired
                        rule: has(self.from) || has(self.repeat)
                      - fieldPath: .end
                        message: 'the exception ends before it begins: omit ''end''
                          to include the rest of the day, or set ''to'' to a later
                          date'
                        rule: 'has(self.to) || has(self.repeat) || !has(self.end)
                          || self.end > (has(self.start) ? self.start : ''00:00'')'
                      - fieldPath: .end
                        message: 'the exception ends before it begins: omit ''end''
                          to include the rest of the day, or set ''to'' to a later
                          date'
                        rule: '!has(self.end) || !has(self.from) || !has(self.to)
                          || self.from != self.to || self.end > (has(self.start) ?
                          self.start : ''00:00'') || has(self.repeat)'
                      - fieldPath: .to
                        message: '''to'' must not be before ''from'': use the same
                          date or a later one'
                        rule: '!has(self.from) || !has(self.to) || size(self.from)
                          != 10 || size(self.to) != 10 || self.from <= self.to'
                    maxItems: 200
                    type: array
                    x-kubernetes-list-type: atomic
                  exceptionsFrom:
                    description: |-
                      exceptionsFrom lists SharedSchedules whose exceptions are imported into this schedule. Imports are not
                      transitive. If exceptions overlap, this schedule's own exceptions take precedence, followed by the
                      entries of this list from last to first, followed by the exceptions of ref.
                    items:
                      description: ScheduleReference refers to a SharedSchedule.
                      properties:
                        keepTimezone:
                          description: |-
                            keepTimezone selects the time zone of exceptions that are imported with exceptionsFrom. If true, their dates
                            and times are in the time zone of the SharedSchedule that lists them. If false, they are in the time zone of the
                            importing schedule. By default, exceptions with a start or an end keep the SharedSchedule's time zone unless
                            that is UTC, and whole days are dates of the importing schedule. It has no effect in ref, which always
                            uses the SharedSchedule's time zone. Business days and onDayOff: Skip always use the dates as written.
                          type: boolean
                        name:
                          description: name of the SharedSchedule.
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: 'must be the name of a SharedSchedule: lower
                              case letters, digits, ''-'' or ''.'', beginning and
                              ending with a letter or digit'
                            rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        namespace:
                          description: |-
                            namespace of the SharedSchedule. Defaults to the namespace of the referring object. To refer to another
                            namespace, you need permission to get the SharedSchedule there.
                          maxLength: 63
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: 'must be the name of a namespace: lower case
                              letters, digits or ''-'', beginning and ending with
                              a letter or digit'
                            rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                      required:
                      - name
                      type: object
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  hoursOfDay:
                    description: |-
                      hoursOfDay lists the hours in which the schedule is active. Each entry is an hour (0 to 23), a range or
                      a comma-separated list. Ranges include both ends, so 9-17 means 09:00 to 18:00, and can wrap around
                      midnight (22-6). The schedule is active when the current day is in daysOfWeek and the current hour is in
                      hoursOfDay.
                    items:
                      maxLength: 128
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                          ? "contains a typographic dash: use an ASCII hyphen, as
                          in 9-17" : "must be hours from 0 to 23, ranges such as 9-17
                          (both ends included), or comma-separated lists such as 0-9,18-23"'
                        rule: self.matches(r'^([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?(,([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)*$')
                    maxItems: 50
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  onDemand:
                    description: |-
                      onDemand declares that the schedule has no regular hours. It is inactive unless a Booking, a ScheduleOverride
                      (kubectl 5spot start) or an exception makes it active. It cannot be combined with daysOfWeek, windows or
                      ref. Defaults to false.
                    type: boolean
                  ref:
                    description: |-
                      ref refers to a SharedSchedule that provides the active times and the time zone. Dates and times in the
                      exceptions field are then interpreted in the SharedSchedule's time zone. ref cannot be combined with
                      daysOfWeek, hoursOfDay, windows or a timezone other than UTC.
                    properties:
                      keepTimezone:
                        description: |-
                          keepTimezone selects the time zone of exceptions that are imported with exceptionsFrom. If true, their dates
                          and times are in the time zone of the SharedSchedule that lists them. If false, they are in the time zone of the
                          importing schedule. By default, exceptions with a start or an end keep the SharedSchedule's time zone unless
                          that is UTC, and whole days are dates of the importing schedule. It has no effect in ref, which always
                          uses the SharedSchedule's time zone. Business days and onDayOff: Skip always use the dates as written.
                        type: boolean
                      name:
                        description: name of the SharedSchedule.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'must be the name of a SharedSchedule: lower case
                            letters, digits, ''-'' or ''.'', beginning and ending
                            with a letter or digit'
                          rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                      namespace:
                        description: |-
                          namespace of the SharedSchedule. Defaults to the namespace of the referring object. To refer to another
                          namespace, you need permission to get the SharedSchedule there.
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'must be the name of a namespace: lower case letters,
                            digits or ''-'', beginning and ending with a letter or
                            digit'
                          rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                    required:
                    - name
                    type: object
                  timezone:
                    default: UTC
                    description: |-
                      timezone is the IANA time zone in which the schedule is evaluated, such as Europe/Berlin. Defaults to
                      UTC.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: must be an IANA time zone, such as UTC or Europe/Berlin
                      rule: self.matches(r'^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$')
                    - message: 'this time zone name depends on the host: use an IANA
                        time zone, such as UTC or Europe/Berlin'
                      rule: '!self.matches(r''^(Local|localtime|posixrules|(posix|right)/.*)$'')'
                  whenDisabled:
                    description: |-
                      whenDisabled determines what happens while enabled is false. With Keep, an existing Machine keeps running,
                      and a pool wakes and does not shrink. With Stop, they shut down as at the end of a
                      window. If both this schedule and the SharedSchedule in ref are disabled, Stop on either takes precedence.
                      Defaults to Keep.
                    enum:
                    - Keep
                    - Stop
                    type: string
                  windows:
                    description: |-
                      windows lists the time ranges in which the schedule is active, with minute precision. It cannot be
                      combined with daysOfWeek or hoursOfDay.
                    items:
                      description: Window is a time range, in the schedule's time
                        zone, that repeats on days of the week or on recurring dates.
                      properties:
                        days:
                          description: days lists the days on which the window starts,
                            in the same format as daysOfWeek. Set either days or repeat.
                          items:
                            maxLength: 128
                            type: string
                            x-kubernetes-validations:
                            - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                                ? "contains a typographic dash: use an ASCII hyphen,
                                as in mon-fri" : self.contains(''#'') ? "days have
                                no cron syntax: use repeat.nthOfMonth, such as repeat:
                                {days: [sun], nthOfMonth: [3]} for the third Sunday
                                of each month" : "must be weekdays in lower case (mon,
                                tue, wed, thu, fri, sat, sun), ranges such as mon-fri,
                                or comma-separated lists such as mon-wed,fri"'
                              rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                          maxItems: 7
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        end:
                          description: |-
                            end is the time at which the window closes (exclusive), as HH:MM. If end is not later than start, the
                            window closes on the following day. If a window or the next day starts one minute after end, this
                            window lasts until then.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: must be a time of day as HH:MM, from 00:00 to
                              23:59; midnight is 00:00
                            rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                        onDayOff:
                          description: |-
                            onDayOff specifies how a day off (an inactive exception without start and end) affects a window that crosses
                            midnight. With Trim, the hours that fall on the day off are removed. With Skip, a window that starts on the
                            day off is skipped entirely, and a window that started the day before runs to its end. Defaults to Trim.
                          enum:
                          - Trim
                          - Skip
                          type: string
                        repeat:
                          description: |-
                            repeat selects the dates on which the window starts, such as the last business day of each month. Set either
                            days or repeat.
                          properties:
                            businessDaysOfMonth:
                              description: |-
                                businessDaysOfMonth selects business days by their position in the month: 1 is the first and -1 is the last.
                                A business day is a weekday in days that no exception of the schedule turns off for the whole day.
                                Exceptions that use businessDaysOfMonth themselves do not affect the count.
                              items:
                                format: int32
                                type: integer
                                x-kubernetes-validations:
                                - message: must be 1 to 31, or -1 to -31 to count
                                    from the end of the month
                                  rule: self != 0 && self >= -31 && self <= 31
                              maxItems: 31
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            days:
                              description: |-
                                days lists days of the week, in the same format as daysOfWeek. Defaults to every day. With
                                businessDaysOfMonth, it defines the working week and defaults to mon-fri.
                              items:
                                maxLength: 32
                                type: string
                                x-kubernetes-validations:
                                - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                                    ? "contains a typographic dash: use an ASCII hyphen,
                                    as in mon-fri" : self.contains(''#'') ? "days
                                    have no cron syntax: use repeat.nthOfMonth, such
                                    as repeat: {days: [sun], nthOfMonth: [3]} for
                                    the third Sunday of each month" : "must be weekdays
                                    in lower case (mon, tue, wed, thu, fri, sat, sun),
                                    ranges such as mon-fri, or comma-separated lists
                                    such as mon-wed,fri"'
                                  rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                              maxItems: 7
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            daysOfMonth:
                              description: |-
                                daysOfMonth lists days of the month, from 1 to 31. Negative numbers count from the end, so -1 is the last
                                day. A month that has no such day is skipped.
                              items:
                                format: int32
                                type: integer
                                x-kubernetes-validations:
                                - message: must be 1 to 31, or -1 to -31 to count
                                    from the end of the month
                                  rule: self != 0 && self >= -31 && self <= 31
                              maxItems: 31
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            everyWeeks:
                              description: everyWeeks selects every nth week, so 2
                                means every other week. It requires days and startingOn.
                              format: int32
                              maximum: 104
                              minimum: 1
                              type: integer
                            months:
                              description: months lists months of the year, one per
                                item, such as [jun, jul, aug]. Ranges are not allowed.
                                Defaults to every month.
                              items:
                                enum:
                                - jan
                                - feb
                                - mar
                                - apr
                                - may
                                - jun
                                - jul
                                - aug
                                - sep
                                - oct
                                - nov
                                - dec
                                maxLength: 16
                                type: string
                              maxItems: 12
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            nthOfMonth:
                              description: |-
                                nthOfMonth selects occurrences of each weekday in days, from 1 to 5. Negative numbers count from the end.
                                With days set to tue, 2 is the second Tuesday of the month and -1 is the last.
                              items:
                                format: int32
                                type: integer
                                x-kubernetes-validations:
                                - message: must be 1 to 5, or -1 to -5 to count from
                                    the end of the month
                                  rule: self != 0 && self >= -5 && self <= 5
                              maxItems: 5
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            startingOn:
                              description: |-
                                startingOn is the first day of the first week that everyWeeks selects, as YYYY-MM-DD. It can be any day of
                                the week. Earlier dates never match.
                              maxLength: 32
                              type: string
                              x-kubernetes-validations:
                              - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                                  ? "contains a typographic dash: use an ASCII hyphen,
                                  as in 2026-12-24" : "must be a valid date as YYYY-MM-DD,
                                  such as 2026-12-24"'
                                rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                                  || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                          type: object
                          x-kubernetes-validations:
                          - message: set at least one of days, months, daysOfMonth
                              and businessDaysOfMonth
                            rule: has(self.days) || has(self.months) || has(self.daysOfMonth)
                              || has(self.businessDaysOfMonth)
                          - message: set at most one of daysOfMonth, nthOfMonth, businessDaysOfMonth
                              and everyWeeks
                            rule: '[has(self.daysOfMonth), has(self.nthOfMonth), has(self.businessDaysOfMonth),
                              has(self.everyWeeks)].filter(isSet, isSet).size() <=
                              1'
                          - fieldPath: .days
                            message: 'days is required with nthOfMonth or everyWeeks:
                              list the weekdays, such as tue'
                            rule: has(self.days) || (!has(self.nthOfMonth) && !has(self.everyWeeks))
                          - fieldPath: .startingOn
                            message: set everyWeeks and startingOn together
                            rule: has(self.everyWeeks) == has(self.startingOn)
                          - message: 'no date matches this rule, because the months
                              are too short: use -1 in daysOfMonth for the last day'
                            rule: '!has(self.months) || !has(self.daysOfMonth) ||
                              self.months.exists(m, !(m in [''feb'', ''apr'', ''jun'',
                              ''sep'', ''nov''])) || self.daysOfMonth.exists(d, d
                              >= -29 && d <= 29) || (self.months.exists(m, m != ''feb'')
                              && self.daysOfMonth.exists(d, d == 30 || d == -30))'
                        start:
                          description: start is the time at which the window opens
                            (inclusive), as HH:MM.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: must be a time of day as HH:MM, from 00:00 to
                              23:59; midnight is 00:00
                            rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                      required:
                      - end
                      - start
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .days
                        message: list the days on which the window starts, such as
                          mon-fri, or set repeat
                        reason: FieldValueRequired
                        rule: has(self.days) || has(self.repeat)
                      - fieldPath: .days
                        message: 'days cannot be combined with repeat: move the days
                          to repeat.days'
                        rule: '!has(self.repeat) || !has(self.days)'
                    maxItems: 50
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - fieldPath: .hoursOfDay
                  message: 'hoursOfDay is required when daysOfWeek is set: use 0-23
                    for the whole day'
                  rule: '!(has(self.daysOfWeek) && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay)
                    && size(self.hoursOfDay) > 0)'
                - fieldPath: .daysOfWeek
                  message: 'daysOfWeek is required when hoursOfDay is set: use mon-sun
                    for every day'
                  rule: '!(has(self.hoursOfDay) && size(self.hoursOfDay) > 0) || (has(self.daysOfWeek)
                    && size(self.daysOfWeek) > 0)'
                - fieldPath: .windows
                  message: set either windows or daysOfWeek with hoursOfDay, not both
                  rule: (!has(self.windows) || size(self.windows) == 0) || ((!has(self.daysOfWeek)
                    || size(self.daysOfWeek) == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay)
                    == 0))
                - message: 'this schedule is never active: set daysOfWeek with hoursOfDay,
                    or windows, or exceptions, or ref; or set onDemand to true to
                    run only when started'
                  rule: (has(self.enabled) && !self.enabled) || has(self.ref) || (has(self.daysOfWeek)
                    && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay) && size(self.hoursOfDay)
                    > 0) || (has(self.windows) && size(self.windows) > 0) || (has(self.exceptions)
                    && size(self.exceptions) > 0) || (has(self.exceptionsFrom) &&
                    size(self.exceptionsFrom) > 0) || (has(self.onDemand) && self.onDemand)
                - fieldPath: .onDemand
                  message: 'onDemand cannot be combined with daysOfWeek, windows or
                    ref: remove either onDemand or those fields'
                  rule: '!has(self.onDemand) || !self.onDemand || (!has(self.ref)
                    && (!has(self.daysOfWeek) || size(self.daysOfWeek) == 0) && (!has(self.windows)
                    || size(self.windows) == 0))'
                - fieldPath: .ref
                  message: 'ref cannot be combined with daysOfWeek, hoursOfDay or
                    windows: remove either ref or those fields'
                  rule: '!has(self.ref) || ((!has(self.daysOfWeek) || size(self.daysOfWeek)
                    == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay) == 0)
                    && (!has(self.windows) || size(self.windows) == 0))'
                - fieldPath: .timezone
                  message: 'the time zone comes from the SharedSchedule in ref: remove
                    the timezone field'
                  rule: '!has(self.ref) || !has(self.timezone) || self.timezone ==
                    ''UTC'''
              selector:
                description: |-
                  selector selects MachineDeployments and MachinePools in the same namespace by their own labels, not by
                  the labels of their Cluster. An empty selector, {}, selects all pools of the Cluster in clusterName.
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
              shutdownNotice:
                description: |-
                  shutdownNotice keeps long jobs off the Nodes that a scale-down is about to remove. Each entry is a duration
                  of at most 24h, such as 2h. That long before the grace period ends, these Nodes get a taint such as
                  status-taint.cluster-autoscaler.kubernetes.io/5spot-closes-within-2h:NoSchedule, which shorter jobs can
                  tolerate. The cluster-autoscaler cannot replace them meanwhile. By default, there is no notice.
                items:
                  maxLength: 32
                  type: string
                  x-kubernetes-validations:
                  - message: must be a duration from 1s to 24h in hours, minutes and
                      seconds, such as 15m or 2h
                    rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                      && self.matches('[1-9]') && duration(self) <= duration('24h')
                maxItems: 4
                type: array
                x-kubernetes-list-type: atomic
              shutdownWhenIdle:
                description: |-
                  shutdownWhenIdle removes each surplus Machine during the grace period, as soon as no workload Pods are
                  running on its Node. A taint keeps new Pods off these Nodes. It requires gracefulShutdownTimeout, and has
                  no effect on MachinePools. Defaults to false.
                type: boolean
              startEarly:
                description: |-
                  startEarly scales the pools up this long before the window opens, so that their Nodes are Ready in time.
                  The value is either auto or a duration of at most 24h, such as 10m. With auto, each pool has its own lead
                  time, which is based on how long its recent scale-ups took, and is at most one hour. By default, the pools are
                  scaled when the window opens.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be auto, or a duration of at most 24h in hours, minutes
                    and seconds, such as 10m
                  rule: self == 'auto' || self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              takeOver:
                description: |-
                  takeOver lets the schedule scale pools whose replicas or autoscaler bounds are set by a chart, a GitOps tool or the
                  Cluster's topology. While the schedule holds a pool at another size, such a tool changes only the size to which
                  the pool returns. It requires the admission policy in the release file take-over-policy.yaml. Without that policy,
                  the pools are scheduled as if takeOver were not set. Defaults to false.
                type: boolean
            required:
            - schedule
            type: object
            x-kubernetes-validations:
            - fieldPath: .machineDeployment
              message: set exactly one of machineDeployment, machinePool and selector,
                or set clusterSelector
              rule: '(has(self.machineDeployment) ? 1 : 0) + (has(self.machinePool)
                ? 1 : 0) + (has(self.selector) ? 1 : 0) == 1 || has(self.clusterSelector)'
            - fieldPath: .clusterName
              message: set clusterName to the Cluster of the pool; it can be omitted
                only with a selector that is not empty
              rule: has(self.clusterName) || has(self.selector) && (has(self.selector.matchLabels)
                && size(self.selector.matchLabels) > 0 || has(self.selector.matchExpressions)
                && size(self.selector.matchExpressions) > 0) || has(self.clusterSelector)
            - fieldPath: .nodeDrainTimeout
              message: 'nodeDrainTimeout is required if outside is 0, because a PodDisruptionBudget
                can block the drain of the last Node: set a duration such as 10m,
                or 0s to wait forever'
              rule: 'has(self.nodeDrainTimeout) || has(self.machinePool) || !has(self.outside)
                || (has(self.outside.replicas) ? self.outside.replicas > 0 : !has(self.outside.max)
                || self.outside.max > 0)'
            - fieldPath: .gracefulShutdownTimeout
              message: 'shutdownWhenIdle needs a grace period: set gracefulShutdownTimeout
                to the longest time to wait for running Pods, such as 1h'
              rule: '!has(self.shutdownWhenIdle) || !self.shutdownWhenIdle || has(self.gracefulShutdownTimeout)
                && self.gracefulShutdownTimeout.matches(''[1-9]'')'
            - fieldPath: .outside
              message: set outside, inside, or both
              rule: has(self.outside) || has(self.inside)
            - fieldPath: .clusterSelector
              message: 'cannot be combined with clusterName, machineDeployment, machinePool
                or selector: use poolSelector to choose among the pools of the selected
                Clusters'
              rule: '!has(self.clusterSelector) || !has(self.clusterName) && !has(self.machineDeployment)
                && !has(self.machinePool) && !has(self.selector)'
            - fieldPath: .poolSelector
              message: 'requires clusterSelector: without it, use selector'
              rule: '!has(self.poolSelector) || has(self.clusterSelector)'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the ScheduledPool.
            properties:
              conditions:
                description: |-
                  conditions describe the state in detail. The condition types are Ready, Stalled, ScheduleActive,
                  ScheduleAtRisk, NodeLeftBehind, ExceptionsCurrent and Paused. Ready is True if every pool follows the schedule
                  and its Nodes are Ready.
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
                type: array
              currentStart:
                description: currentStart is the scale-up of the current window. It
                  moves to lastStarts when the window closes.
                properties:
                  ready:
                    description: ready is the time at which all Nodes were Ready.
                      It is absent until then.
                    format: date-time
                    maxItems: 0
                    minItems: 1
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  started:
                    description: started is the time at which the scale-up began.
                    format: date-time
                    maxItems: 0
                    minItems: 1
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                required:
                - started
                type: object
              desiredReplicas:
                description: desiredReplicas is the sum of spec.replicas of these
                  pools.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              inSchedule:
                description: |-
                  inSchedule reports whether the schedule is active now. It is absent if the schedule is not evaluated,
                  for example because it is disabled or invalid.
                type: boolean
              knownHosts:
                description: |-
                  knownHosts lists the latest 500 Nodes of these pools that were not named after their Machines, or fewer if the
                  names are very long. A restarted manager uses it to recognize a host that registers again without a Machine.
                items:
                  description: KnownHost links the name of a current or former Node
                    to its pool.
                  properties:
                    nodeName:
                      description: nodeName is the name of the Node.
                      maxLength: 253
                      type: string
                    pool:
                      description: pool is the kind and the name of the pool, such
                        as MachineDeployment/workers.
                      maxLength: 317
                      type: string
                    providerID:
                      description: providerID is the provider ID that the Node had
                        with its Machine.
                      maxLength: 512
                      type: string
                  required:
                  - nodeName
                  - pool
                  type: object
                maxItems: 500
                type: array
                x-kubernetes-list-type: atomic
              lastMatchedCluster:
                description: |-
                  lastMatchedCluster is the Cluster of the first pool that matches or last matched. If that Cluster has been
                  deleted, a ScheduledPool without pools is not reported as stalled.
                maxLength: 63
                type: string
              lastStarts:
                description: |-
                  lastStarts records when each of the last five scheduled scale-ups began and when all Nodes were Ready,
                  oldest first. It is updated while spec.startEarly is auto. With several pools, it describes the slowest one,
                  and sets the lead time of the pools that have not measured their own.
                items:
                  description: MachineStart records how long a Machine took to start.
                  properties:
                    created:
                      description: created is the creation time of the Machine.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    ready:
                      description: ready is the time at which the Machine was Ready
                        and its Node accepted Pods.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                  required:
                  - created
                  - ready
                  type: object
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              nextActivation:
                description: nextActivation is the next time at which the schedule
                  becomes active.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              nextChange:
                description: |-
                  nextChange is the earlier of nextActivation and nextCleanup. It ignores Bookings and the other schedules of
                  a pool, so the size can change at another time. See nextSizeTime.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              nextCleanup:
                description: nextCleanup is the next time at which the schedule becomes
                  inactive.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              nextSize:
                description: nextSize is the sum of the sizes of all pools from nextSizeTime
                  on, such as "3", or "2-20" with autoscaler bounds.
                maxLength: 32
                type: string
              nextSizeTime:
                description: |-
                  nextSizeTime is the next time at which the size of any pool changes, with all schedules, Bookings and overrides.
                  A grace period starts then. It is absent if no change is in sight, or if the schedule is paused or disabled.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              observedGeneration:
                description: |-
                  observedGeneration is the generation of the spec that this status describes. It is -1 until the
                  controller has reconciled the object.
                format: int64
                minimum: -1
                type: integer
              omittedPoolGroups:
                description: omittedPoolGroups names up to 2,000 of the omitted pools,
                  grouped by their state.
                items:
                  description: PoolGroup is a short form of PoolStatus for pools that
                    have the same state. It has no message.
                  properties:
                    bookedSize:
                      description: bookedSize is the size during a Booking of this
                        ScheduledPool. It is absent if the schedule cannot be booked.
                      maxLength: 32
                      type: string
                    kind:
                      description: kind is MachineDeployment or MachinePool.
                      maxLength: 63
                      type: string
                    lastFailedWindow:
                      description: |-
                        lastFailedWindow describes the latest failed window of each pool, as in poolStatuses. It has no message if the
                        omitted pools have more than 400 different states.
                      properties:
                        message:
                          description: message describes the last cause. It includes
                            the provider's error, if there was one.
                          maxLength: 1024
                          type: string
                        reason:
                          description: reason names the last cause, such as NoNodeYet,
                            NodeNotReady, DrainTimedOut or Reclaimed.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        time:
                          description: time is the time at which the failure began.
                          format: date-time
                          maxItems: 0
                          minItems: 1
                          pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                          type: string
                      required:
                      - reason
                      - time
                      type: object
                    names:
                      description: names are the names of the pools.
                      items:
                        maxLength: 253
                        type: string
                      maxItems: 2000
                      type: array
                      x-kubernetes-list-type: atomic
                    nextChange:
                      description: nextChange is the next transition of any schedule
                        of each pool.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    nextSize:
                      description: nextSize is the next different size. It is absent
                        if no change is in sight, for example during a pause.
                      maxLength: 32
                      type: string
                    nextSizeTime:
                      description: nextSizeTime is the time at which nextSize applies.
                        A grace period starts then.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    nodesWithoutMachine:
                      description: nodesWithoutMachine is the number of Ready Nodes
                        in each pool whose Machine does not exist.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    outcome:
                      description: |-
                        outcome reports the missing Nodes and surplus hosts of each pool, with their deadlines. It is absent if there
                        are none, or if the omitted pools have more than 1,000 different states.
                      properties:
                        missingNodes:
                          description: |-
                            missingNodes is set while fewer than wantedNodes Nodes are Ready and schedulable. Its deadline is after 20
                            minutes. A start gets startEarly if that is longer. In a window of 2 to 20 minutes, the deadline is one minute
                            before the window closes. Nodes that were usable and are only cordoned are not missing.
                          properties:
                            count:
                              description: count is the number of affected Nodes or
                                hosts.
                              format: int32
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            deadline:
                              description: deadline is the time by which a normal
                                startup or deletion has finished.
                              format: date-time
                              maxItems: 0
                              minItems: 1
                              pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                              type: string
                            overdue:
                              description: overdue is true after the deadline. The
                                Ready condition is then False.
                              type: boolean
                            since:
                              description: |-
                                since is the time at which the deviation began. Replacing a Machine or restarting the manager does not
                                change it. During a rollout, each new Ready Node restarts the time for missing Nodes.
                              format: date-time
                              maxItems: 0
                              minItems: 1
                              pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                              type: string
                          required:
                          - count
                          - deadline
                          - since
                          type: object
                        nodeLost:
                          description: |-
                            nodeLost is true if a missing Node was Ready and schedulable earlier, so that this is not a normal startup.
                            It is false during a rollout.
                          type: boolean
                        providerReports:
                          description: providerReports is true if a message quotes
                            the infrastructure provider about the missing Nodes or
                            the unwanted hosts.
                          type: boolean
                        replacements:
                          description: |-
                            replacements is the number of Machines that were replaced because they had failed to start.
                            It is reset when no Node is missing.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        unwantedHosts:
                          description: |-
                            unwantedHosts is set while hosts that should be deleted still exist. A host in its grace period does not
                            count. Its deadline is 20 minutes after the drain and volume detach timeouts.
                          properties:
                            count:
                              description: count is the number of affected Nodes or
                                hosts.
                              format: int32
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            deadline:
                              description: deadline is the time by which a normal
                                startup or deletion has finished.
                              format: date-time
                              maxItems: 0
                              minItems: 1
                              pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                              type: string
                            overdue:
                              description: overdue is true after the deadline. The
                                Ready condition is then False.
                              type: boolean
                            since:
                              description: |-
                                since is the time at which the deviation began. Replacing a Machine or restarting the manager does not
                                change it. During a rollout, each new Ready Node restarts the time for missing Nodes.
                              format: date-time
                              maxItems: 0
                              minItems: 1
                              pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                              type: string
                          required:
                          - count
                          - deadline
                          - since
                          type: object
                        wantedNodes:
                          description: |-
                            wantedNodes is the number of Ready, schedulable Nodes that the schedule requires now. If a user has scaled a pool
                            below that number, it is the pool's replicas.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      type: object
                    ready:
                      description: ready is the status that the Ready condition would
                        have if these were the only pools.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    readyNodes:
                      description: readyNodes is the number of Ready, schedulable
                        Nodes in each pool.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    reason:
                      description: reason is the reason that the Ready condition would
                        have if these were the only pools.
                      maxLength: 63
                      type: string
                    size:
                      description: size is the size that the schedules specify now,
                        or the current size if they cannot be applied.
                      maxLength: 32
                      type: string
                    verdict:
                      description: verdict is the most important fact about each pool.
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
                    wantedNodes:
                      description: wantedNodes is the number of Ready, schedulable
                        Nodes that the schedules require now in each pool.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                  required:
                  - kind
                  - names
                  - ready
                  - reason
                  type: object
                maxItems: 2000
                type: array
                x-kubernetes-list-type: atomic
              omittedPools:
                description: omittedPools is the number of pools that poolStatuses
                  does not list.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              outcome:
                description: |-
                  outcome reports how long wanted Nodes have been missing, and how long surplus hosts have been due for
                  deletion. It is absent if no Node is wanted and no surplus host exists.
                properties:
                  missingNodes:
                    description: |-
                      missingNodes is set while fewer than wantedNodes Nodes are Ready and schedulable. Its deadline is after 20
                      minutes. A start gets startEarly if that is longer. In a window of 2 to 20 minutes, the deadline is one minute
                      before the window closes. Nodes that were usable and are only cordoned are not missing.
                    properties:
                      count:
                        description: count is the number of affected Nodes or hosts.
                        format: int32
                        maximum: 2147483647
                        minimum: 1
                        type: integer
                      deadline:
                        description: deadline is the time by which a normal startup
                          or deletion has finished.
                        format: date-time
                        maxItems: 0
                        minItems: 1
                        pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                        type: string
                      overdue:
                        description: overdue is true after the deadline. The Ready
                          condition is then False.
                        type: boolean
                      since:
                        description: |-
                          since is the time at which the deviation began. Replacing a Machine or restarting the manager does not
                          change it. During a rollout, each new Ready Node restarts the time for missing Nodes.
                        format: date-time
                        maxItems: 0
                        minItems: 1
                        pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                        type: string
                    required:
                    - count
                    - deadline
                    - since
                    type: object
                  nodeLost:
                    description: |-
                      nodeLost is true if a missing Node was Ready and schedulable earlier, so that this is not a normal startup.
                      It is false during a rollout.
                    type: boolean
                  providerReports:
                    description: providerReports is true if a message quotes the infrastructure
                      provider about the missing Nodes or the unwanted hosts.
                    type: boolean
                  replacements:
                    description: |-
                      replacements is the number of Machines that were replaced because they had failed to start.
                      It is reset when no Node is missing.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  unwantedHosts:
                    description: |-
                      unwantedHosts is set while hosts that should be deleted still exist. A host in its grace period does not
                      count. Its deadline is 20 minutes after the drain and volume detach timeouts.
                    properties:
                      count:
                        description: count is the number of affected Nodes or hosts.
                        format: int32
                        maximum: 2147483647
                        minimum: 1
                        type: integer
                      deadline:
                        description: deadline is the time by which a normal startup
                          or deletion has finished.
                        format: date-time
                        maxItems: 0
                        minItems: 1
                        pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                        type: string
                      overdue:
                        description: overdue is true after the deadline. The Ready
                          condition is then False.
                        type: boolean
                      since:
                        description: |-
                          since is the time at which the deviation began. Replacing a Machine or restarting the manager does not
                          change it. During a rollout, each new Ready Node restarts the time for missing Nodes.
                        format: date-time
                        maxItems: 0
                        minItems: 1
                        pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                        type: string
                    required:
                    - count
                    - deadline
                    - since
                    type: object
                  wantedNodes:
                    description: |-
                      wantedNodes is the number of Ready, schedulable Nodes that the schedule requires now. If a user has scaled a pool
                      below that number, it is the pool's replicas.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
              override:
                description: override is the ScheduleOverride that is in effect, either
                  on this object or on its SharedSchedule.
                properties:
                  by:
                    description: by is the user who requested the override.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason is that user's explanation.
                    maxLength: 256
                    type: string
                  state:
                    description: state is Started, Stopped or Reclaimed.
                    enum:
                    - Started
                    - Stopped
                    - Reclaimed
                    type: string
                  until:
                    description: until is the time at which the schedule applies again.
                      It can be absent if state is Reclaimed.
                    format: date-time
                    maxItems: 0
                    minItems: 1
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                required:
                - state
                type: object
              poolStatuses:
                description: |-
                  poolStatuses describes up to 100 of these pools. Pools with missing Nodes or surplus hosts come first, in the
                  order of their deadlines, and then pools with other problems. The totals in this status include all pools.
                items:
                  description: PoolStatus is the observed state of one pool under
                    all its schedules.
                  properties:
                    bookedSize:
                      description: bookedSize is the size during a Booking of this
                        ScheduledPool. It is absent if the schedule cannot be booked.
                      maxLength: 32
                      type: string
                    clusterName:
                      description: clusterName is the name of the pool's Cluster.
                      maxLength: 63
                      type: string
                    kind:
                      description: kind is MachineDeployment or MachinePool.
                      maxLength: 63
                      type: string
                    lastFailedWindow:
                      description: |-
                        lastFailedWindow has the time and the cause of the latest window that ended without its Nodes, with a drain timeout,
                        or during a rollout in which no new Machine had become available.
                        It is removed when a new Node completes the pool.
                      properties:
                        message:
                          description: message describes the last cause. It includes
                            the provider's error, if there was one.
                          maxLength: 1024
                          type: string
                        reason:
                          description: reason names the last cause, such as NoNodeYet,
                            NodeNotReady, DrainTimedOut or Reclaimed.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        time:
                          description: time is the time at which the failure began.
                          format: date-time
                          maxItems: 0
                          minItems: 1
                          pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                          type: string
                      required:
                      - reason
                      - time
                      type: object
                    message:
                      description: message explains the reason. It is absent if the
                        pool has its desired size.
                      maxLength: 1024
                      type: string
                    name:
                      description: name is the name of the pool.
                      maxLength: 253
                      type: string
                    nextChange:
                      description: nextChange is the next transition of any schedule
                        of the pool.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    nextSize:
                      description: nextSize is the next different size. It is absent
                        if no change is in sight, for example during a pause.
                      maxLength: 32
                      type: string
                    nextSizeTime:
                      description: nextSizeTime is the time at which nextSize applies.
                        A grace period starts then.
                      format: date-time
                      maxItems: 0
                      minItems: 1
                      pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    nodesWithoutMachine:
                      description: nodesWithoutMachine is the number of Ready Nodes
                        of the pool whose Machine does not exist.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    outcome:
                      description: outcome reports the missing Nodes and surplus hosts
                        of this pool, with their deadlines.
                      properties:
                        missingNodes:
                          description: |-
                            missingNodes is set while fewer than wantedNodes Nodes are Ready and schedulable. Its deadline is after 20
                            minutes. A start gets startEarly if that is longer. In a window of 2 to 20 minutes, the deadline is one minute
                            before the window closes. Nodes that were usable and are only cordoned are not missing.
                          properties:
                            count:
                              description: count is the number of affected Nodes or
                                hosts.
                              format: int32
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            deadline:
                              description: deadline is the time by which a normal
                                startup or deletion has finished.
                              format: date-time
                              maxItems: 0
                              minItems: 1
                              pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                              type: string
                            overdue:
                              description: overdue is true after the deadline. The
                                Ready condition is then False.
                              type: boolean
                            since:
                              description: |-
                                since is the time at which the deviation began. Replacing a Machine or restarting the manager does not
                                change it. During a rollout, each new Ready Node restarts the time for missing Nodes.
                              format: date-time
                              maxItems: 0
                              minItems: 1
                              pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                              type: string
                          required:
                          - count
                          - deadline
                          - since
                          type: object
                        nodeLost:
                          description: |-
                            nodeLost is true if a missing Node was Ready and schedulable earlier, so that this is not a normal startup.
                            It is false during a rollout.
                          type: boolean
                        providerReports:
                          description: providerReports is true if a message quotes
                            the infrastructure provider about the missing Nodes or
                            the unwanted hosts.
                          type: boolean
                        replacements:
                          description: |-
                            replacements is the number of Machines that were replaced because they had failed to start.
                            It is reset when no Node is missing.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                        unwantedHosts:
                          description: |-
                            unwantedHosts is set while hosts that should be deleted still exist. A host in its grace period does not
                            count. Its deadline is 20 minutes after the drain and volume detach timeouts.
                          properties:
                            count:
                              description: count is the number of affected Nodes or
                                hosts.
                              format: int32
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            deadline:
                              description: deadline is the time by which a normal
                                startup or deletion has finished.
                              format: date-time
                              maxItems: 0
                              minItems: 1
                              pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                              type: string
                            overdue:
                              description: overdue is true after the deadline. The
                                Ready condition is then False.
                              type: boolean
                            since:
                              description: |-
                                since is the time at which the deviation began. Replacing a Machine or restarting the manager does not
                                change it. During a rollout, each new Ready Node restarts the time for missing Nodes.
                              format: date-time
                              maxItems: 0
                              minItems: 1
                              pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                              type: string
                          required:
                          - count
                          - deadline
                          - since
                          type: object
                        wantedNodes:
                          description: |-
                            wantedNodes is the number of Ready, schedulable Nodes that the schedule requires now. If a user has scaled a pool
                            below that number, it is the pool's replicas.
                          format: int32
                          maximum: 2147483647
                          minimum: 0
                          type: integer
                      type: object
                    ready:
                      description: ready is the status that the Ready condition would
                        have if this were the only pool.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    readyNodes:
                      description: readyNodes is the number of Ready, schedulable
                        Nodes. It is 0 while the Cluster is unreachable.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    reason:
                      description: reason is the reason that the Ready condition would
                        have if this were the only pool.
                      maxLength: 63
                      type: string
                    size:
                      description: size is the size that the schedules specify now,
                        or the current size if they cannot be applied.
                      maxLength: 32
                      type: string
                    verdict:
                      description: verdict is the most important fact about the pool.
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
                    wantedNodes:
                      description: wantedNodes is the number of Ready, schedulable
                        Nodes that the schedules require now.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                  required:
                  - clusterName
                  - kind
                  - name
                  - ready
                  - reason
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              pools:
                description: pools is the number of MachineDeployments and MachinePools
                  that match.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              readyNodes:
                description: |-
                  readyNodes is the number of Ready Nodes in these pools. Nodes of Machines that are being deleted are not
                  counted.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              verdict:
                description: verdict is the most important fact about the ScheduledPool
                  or any of its pools.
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
