---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
    clusterctl.cluster.x-k8s.io: ""
    clusterctl.cluster.x-k8s.io/move-hierarchy: ""
  name: scheduledmachines.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: ScheduledMachine
    listKind: ScheduledMachineList
    plural: scheduledmachines
    shortNames:
    - sm
    singular: scheduledmachine
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.inSchedule
      name: In Schedule
      type: boolean
    - jsonPath: .spec.clusterName
      name: Cluster
      type: string
    - jsonPath: .status.nodeRef.name
      name: Node
      type: string
    - jsonPath: .status.conditions[?(@.type=="NodeTainted")].status
      name: Tainted
      type: string
    - jsonPath: .status.nextChange
      name: Next Change
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="ScheduleActive")].reason
      name: Because
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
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
          ScheduledMachine says when a Machine of a Cluster API cluster exists and which
          taints its Node carries.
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
            description: spec is what the user asks for.
            properties:
              bootstrapRef:
                description: bootstrapRef names a bootstrap template to clone for
                  each Machine.
                properties:
                  apiGroup:
                    description: apiGroup of the template, such as infrastructure.cluster.x-k8s.io.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: write the group of a Cluster API provider without a
                        version, such as infrastructure.cluster.x-k8s.io; kinds of
                        Kubernetes itself (apps, batch) are not allowed
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)+$')
                    - message: 'kinds of Kubernetes itself (groups that end in .k8s.io)
                        are not allowed: name the group of a Cluster API provider,
                        such as infrastructure.cluster.x-k8s.io'
                      rule: '!self.matches(r''^(.*\.)?k8s\.io$'')'
                    - message: 'this group holds no provider''s templates: name the
                        group of a Cluster API provider, such as infrastructure.cluster.x-k8s.io'
                      rule: self != 'cluster.x-k8s.io' && self != '5spot.finos.org'
                  kind:
                    description: kind of the template; it ends in Template.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'write the kind of a template in CamelCase: it ends
                        in Template, such as KubeadmConfigTemplate'
                      rule: self.matches(r'^[A-Z][A-Za-z0-9]*Template$')
                  name:
                    description: name of the template.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'write the name of a template in this namespace: lower
                        case letters, digits, ''-'' or ''.'', beginning and ending
                        with a letter or digit'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                required:
                - apiGroup
                - kind
                - name
                type: object
                x-kubernetes-validations:
                - fieldPath: .apiGroup
                  message: 'this is the group of infrastructure providers: name a
                    bootstrap provider''s group, such as bootstrap.cluster.x-k8s.io'
                  rule: '!has(self.apiGroup) || !self.apiGroup.startsWith(''infrastructure.'')'
              bootstrapSpec:
                description: |-
                  bootstrapSpec is the bootstrap object to create with each Machine.
                  Exactly one of bootstrapSpec and bootstrapRef must be set.
                properties:
                  apiVersion:
                    description: apiVersion of the object, such as bootstrap.cluster.x-k8s.io/v1beta2.
                    maxLength: 317
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: write the group of a Cluster API provider and a version,
                        such as bootstrap.cluster.x-k8s.io/v1beta2; kinds of Kubernetes
                        itself (v1, apps/v1) are not allowed
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)+/[a-z]([-a-z0-9]*[a-z0-9])?$')
                    - message: 'kinds of Kubernetes itself (groups that end in .k8s.io)
                        are not allowed: name the group of a Cluster API provider,
                        such as bootstrap.cluster.x-k8s.io/v1beta2'
                      rule: '!self.matches(r''^([^/]*\.)?k8s\.io/'')'
                    - message: 'this group holds no provider''s kinds: name the group
                        of a Cluster API provider, such as bootstrap.cluster.x-k8s.io/v1beta2'
                      rule: '!self.matches(r''^(cluster\.x-k8s\.io|5spot\.finos\.org)/'')'
                  kind:
                    description: kind of the object, such as KubeadmConfig.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: write the kind in CamelCase, such as KubeadmConfig
                      rule: self.matches(r'^[A-Z][A-Za-z0-9]*$')
                  metadata:
                    description: |-
                      metadata holds labels and annotations for the object; its name and
                      namespace are the ScheduledMachine's.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: annotations to put on the object.
                        maxProperties: 64
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: labels to put on the object.
                        maxProperties: 64
                        type: object
                    type: object
                  spec:
                    description: spec of the object, as its provider defines it.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                required:
                - apiVersion
                - kind
                - spec
                type: object
                x-kubernetes-validations:
                - fieldPath: .apiVersion
                  message: 'this is the group of infrastructure providers: name a
                    bootstrap provider''s group, such as bootstrap.cluster.x-k8s.io/v1beta2'
                  rule: '!has(self.apiVersion) || !self.apiVersion.startsWith(''infrastructure.'')'
              clusterName:
                description: |-
                  clusterName is the name of the Cluster, in the same namespace, that the
                  Machine belongs to. It cannot be changed.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'write the name of a Cluster: 1 to 63 letters, digits,
                    ''.'', ''_'' or ''-'', beginning with a letter or digit'
                  rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')
                - message: 'clusterName cannot be changed: delete this ScheduledMachine
                    and create another for the other Cluster'
                  rule: self == oldSelf
              gracefulShutdownTimeout:
                default: 5m
                description: |-
                  gracefulShutdownTimeout is the time between the end of the window and the
                  deletion of the Machine, such as 30s, 5m or 1h30m; at most 24h. A window
                  that opens again in that time keeps the Machine.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write hours, minutes and seconds, such as 30s, 5m or 1h30m;
                    at most 24h
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              holdUntilTainted:
                description: |-
                  holdUntilTainted keeps Pods off a new Node until its nodeTaints are applied. The Node registers with
                  the taint startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending:NoSchedule. When the Node is
                  Ready, a single write adds the nodeTaints and removes that taint. The taint is added to a KubeadmConfig
                  automatically. For other bootstrap providers, add it to the bootstrap configuration yourself.
                  A change applies to the next Machine. Defaults to false.
                type: boolean
              infrastructureRef:
                description: infrastructureRef names an infrastructure template to
                  clone for each Machine.
                properties:
                  apiGroup:
                    description: apiGroup of the template, such as infrastructure.cluster.x-k8s.io.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: write the group of a Cluster API provider without a
                        version, such as infrastructure.cluster.x-k8s.io; kinds of
                        Kubernetes itself (apps, batch) are not allowed
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)+$')
                    - message: 'kinds of Kubernetes itself (groups that end in .k8s.io)
                        are not allowed: name the group of a Cluster API provider,
                        such as infrastructure.cluster.x-k8s.io'
                      rule: '!self.matches(r''^(.*\.)?k8s\.io$'')'
                    - message: 'this group holds no provider''s templates: name the
                        group of a Cluster API provider, such as infrastructure.cluster.x-k8s.io'
                      rule: self != 'cluster.x-k8s.io' && self != '5spot.finos.org'
                  kind:
                    description: kind of the template; it ends in Template.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'write the kind of a template in CamelCase: it ends
                        in Template, such as KubeadmConfigTemplate'
                      rule: self.matches(r'^[A-Z][A-Za-z0-9]*Template$')
                  name:
                    description: name of the template.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'write the name of a template in this namespace: lower
                        case letters, digits, ''-'' or ''.'', beginning and ending
                        with a letter or digit'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                required:
                - apiGroup
                - kind
                - name
                type: object
                x-kubernetes-validations:
                - fieldPath: .apiGroup
                  message: 'this is the group of bootstrap providers: name an infrastructure
                    provider''s group, such as infrastructure.cluster.x-k8s.io'
                  rule: '!has(self.apiGroup) || !self.apiGroup.startsWith(''bootstrap.'')'
              infrastructureSpec:
                description: |-
                  infrastructureSpec is the infrastructure object to create with each Machine.
                  Exactly one of infrastructureSpec and infrastructureRef must be set.
                properties:
                  apiVersion:
                    description: apiVersion of the object, such as bootstrap.cluster.x-k8s.io/v1beta2.
                    maxLength: 317
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: write the group of a Cluster API provider and a version,
                        such as bootstrap.cluster.x-k8s.io/v1beta2; kinds of Kubernetes
                        itself (v1, apps/v1) are not allowed
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)+/[a-z]([-a-z0-9]*[a-z0-9])?$')
                    - message: 'kinds of Kubernetes itself (groups that end in .k8s.io)
                        are not allowed: name the group of a Cluster API provider,
                        such as bootstrap.cluster.x-k8s.io/v1beta2'
                      rule: '!self.matches(r''^([^/]*\.)?k8s\.io/'')'
                    - message: 'this group holds no provider''s kinds: name the group
                        of a Cluster API provider, such as bootstrap.cluster.x-k8s.io/v1beta2'
                      rule: '!self.matches(r''^(cluster\.x-k8s\.io|5spot\.finos\.org)/'')'
                  kind:
                    description: kind of the object, such as KubeadmConfig.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: write the kind in CamelCase, such as KubeadmConfig
                      rule: self.matches(r'^[A-Z][A-Za-z0-9]*$')
                  metadata:
                    description: |-
                      metadata holds labels and annotations for the object; its name and
                      namespace are the ScheduledMachine's.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: annotations to put on the object.
                        maxProperties: 64
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: labels to put on the object.
                        maxProperties: 64
                        type: object
                    type: object
                  spec:
                    description: spec of the object, as its provider defines it.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                required:
                - apiVersion
                - kind
                - spec
                type: object
                x-kubernetes-validations:
                - fieldPath: .apiVersion
                  message: 'this is the group of bootstrap providers: name an infrastructure
                    provider''s group, such as infrastructure.cluster.x-k8s.io/v1beta2'
                  rule: '!has(self.apiVersion) || !self.apiVersion.startsWith(''bootstrap.'')'
              killSwitch:
                default: false
                description: |-
                  killSwitch, when true, deletes the Machine at once, without grace, and keeps
                  it away until it is false again.
                type: boolean
              machineTemplate:
                description: |-
                  machineTemplate holds labels and annotations for the Machine. The two objects that
                  are made with it have the labels, too.
                nullable: true
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: annotations to put on the Machine.
                    maxProperties: 64
                    nullable: true
                    type: object
                  labels:
                    additionalProperties:
                      type: string
                    description: labels to put on the Machine.
                    maxProperties: 64
                    nullable: true
                    type: object
                type: object
              nodeDrainTimeout:
                default: 5m
                description: |-
                  nodeDrainTimeout is how long Cluster API may drain the Node, such as 30s, 5m
                  or 1h30m; at most 24h. It becomes the Machine's own drain timeout; 0s gives
                  up draining at once.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write hours, minutes and seconds, such as 30s, 5m or 1h30m;
                    at most 24h
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              nodeTaints:
                description: |-
                  nodeTaints are kept on the Machine's Node while it is Ready. A taint is
                  identified by key and effect; its value may change. Taints that somebody
                  else set are never touched.
                items:
                  description: NodeTaint is a taint, identified by key and effect.
                  properties:
                    effect:
                      description: |-
                        effect is NoSchedule, PreferNoSchedule or NoExecute, which also evicts every Pod
                        on the Node that does not tolerate the taint, those of DaemonSets included.
                      enum:
                      - NoSchedule
                      - PreferNoSchedule
                      - NoExecute
                      type: string
                    key:
                      description: |-
                        key is a qualified name: an optional DNS prefix and a slash, then a name of
                        at most 63 characters. Prefixes of Kubernetes, Cluster API, Aether and
                        5-Spot itself are reserved.
                      maxLength: 317
                      minLength: 1
                      type: string
                    value:
                      description: value is a label value of at most 63 characters.
                      maxLength: 63
                      nullable: true
                      type: string
                  required:
                  - effect
                  - key
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .key
                    message: 'write a qualified name, such as workload or example.com/workload:
                      an optional DNS name of at most 253 characters and a slash,
                      then at most 63 letters, digits, ''-'', ''_'' or ''.'', beginning
                      and ending with a letter or digit'
                    rule: '!has(self.key) || self.key.matches(r''^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'')
                      && self.key.indexOf(''/'') <= 253'
                  - fieldPath: .key
                    messageExpression: 'self.key.startsWith("node-role.kubernetes.io/")
                      ? "a Node''s role is a label: write it in spec.machineTemplate.labels,
                      or for a pool in metadata.labels, and give the taint a key of
                      your own" : "this prefix is reserved (5spot.finos.org, kubernetes.io
                      and k8s.io with their subdomains, aether.io, node.cluster.x-k8s.io):
                      use a key without a prefix, or with a domain of your own, such
                      as example.com/workload"'
                    rule: '!has(self.key) || !self.key.matches(r''^(5spot\.finos\.org|aether\.io|node\.cluster\.x-k8s\.io|([^/]*\.)?(kubernetes\.io|k8s\.io))/'')'
                  - fieldPath: .value
                    message: 'write a label value, such as batch, or leave it out:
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
                    keep one of the entries, or use another effect'
                  rule: self.all(t, !has(t.key) || !has(t.effect) || self.exists_one(u,
                    has(u.key) && has(u.effect) && u.key == t.key && u.effect == t.effect))
              nodeVolumeDetachTimeout:
                default: 30m
                description: |-
                  nodeVolumeDetachTimeout is how long Cluster API may wait, once it has drained the
                  Node, until the volumes of its pods are detached, such as 30s, 5m or 1h30m; at most
                  24h. It becomes the Machine's own; 0s does not wait.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write hours, minutes and seconds, such as 30s, 5m or 1h30m;
                    at most 24h
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              priority:
                default: 50
                description: |-
                  priority orders ScheduledMachines that become due at the same instant: the
                  higher goes first.
                format: int32
                maximum: 255
                minimum: 0
                type: integer
              schedule:
                description: schedule says when the Machine exists.
                properties:
                  daysOfWeek:
                    description: |-
                      daysOfWeek are weekdays (mon … sun), ranges (mon-fri, also over the weekend:
                      fri-mon) and comma lists (mon-wed,fri).
                    items:
                      maxLength: 128
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                          ? "this is a dash: type a hyphen, as in mon-fri" : "write
                          weekdays in lower case (mon, tue, wed, thu, fri, sat, sun),
                          ranges such as mon-fri, or comma lists such as mon-wed,fri"'
                        rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                    maxItems: 50
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  enabled:
                    default: true
                    description: enabled, when false, leaves what runs as it is and
                      starts nothing new.
                    type: boolean
                  exceptions:
                    description: |-
                      exceptions force days, or spans of them, on or off, in local time. Where two cover
                      the same time the later in the list counts.
                    items:
                      description: |-
                        Exception forces the days from … to (both inclusive) on or off, or the one span that begins
                        at start of the first and ends at end of the last.
                      properties:
                        active:
                          description: active is true to force the days on, false
                            to force them off.
                          type: boolean
                        end:
                          description: 'end is the minute after the last, on the last
                            day, as HH:MM; left out: all of it.'
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: write a time of day as HH:MM, from 00:00 to 23:59;
                              leave end out for the end of the day
                            rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                        from:
                          description: from is the first day, as YYYY-MM-DD.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                              ? "this is a dash: type a hyphen, as in 2026-12-24"
                              : "write a date of the calendar as YYYY-MM-DD, such
                              as 2026-12-24"'
                            rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                              || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                        start:
                          description: 'start is the first minute of the first day,
                            as HH:MM; left out: all of it.'
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: write a time of day as HH:MM, from 00:00 to 23:59
                            rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                        to:
                          description: to is the last day, as YYYY-MM-DD.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                              ? "this is a dash: type a hyphen, as in 2026-12-24"
                              : "write a date of the calendar as YYYY-MM-DD, such
                              as 2026-12-24"'
                            rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                              || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                      required:
                      - active
                      - from
                      - to
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .end
                        message: 'the exception ends before it begins: leave end out
                          for the end of the day, or write a later day in to'
                        rule: '!has(self.end) || !has(self.from) || !has(self.to)
                          || self.from != self.to || self.end > (has(self.start) ?
                          self.start : ''00:00'')'
                      - fieldPath: .to
                        message: 'to is before from: write the same day or a later
                          one'
                        rule: '!has(self.from) || !has(self.to) || size(self.from)
                          != 10 || size(self.to) != 10 || self.from <= self.to'
                    maxItems: 200
                    type: array
                    x-kubernetes-list-type: atomic
                  exceptionsFrom:
                    description: |-
                      exceptionsFrom names SharedSchedules whose exceptions count here, too: those that are
                      written there, not those that they take from others. The later in the list counts more,
                      exceptions here more than any, and those of ref less.
                    items:
                      description: ScheduleReference names a SharedSchedule.
                      properties:
                        name:
                          description: name of the SharedSchedule.
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: 'write the name of a SharedSchedule: lower case
                              letters, digits, ''-'' or ''.'', beginning and ending
                              with a letter or digit'
                            rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        namespace:
                          description: |-
                            namespace of the SharedSchedule, where that is another one. Whoever writes this has to be
                            allowed to get it there.
                          maxLength: 63
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - message: 'write the name of a namespace: lower case letters,
                              digits or ''-'', beginning and ending with a letter
                              or digit'
                            rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                      required:
                      - name
                      type: object
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  hoursOfDay:
                    description: |-
                      hoursOfDay are hours (0 … 23), ranges inclusive at both ends (9-17 is 09:00
                      to 18:00, 22-6 passes midnight) and comma lists. An instant is in the
                      schedule when its weekday is among the days and its hour among the hours.
                    items:
                      maxLength: 128
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                          ? "this is a dash: type a hyphen, as in 9-17" : "write hours
                          from 0 to 23, ranges such as 9-17 (both ends included),
                          or comma lists such as 0-9,18-23"'
                        rule: self.matches(r'^([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?(,([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)*$')
                    maxItems: 50
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  ref:
                    description: |-
                      ref names a SharedSchedule that says when, in its own time zone, by which exceptions
                      here are read as well. It excludes daysOfWeek, hoursOfDay and windows.
                    properties:
                      name:
                        description: name of the SharedSchedule.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'write the name of a SharedSchedule: lower case
                            letters, digits, ''-'' or ''.'', beginning and ending
                            with a letter or digit'
                          rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                      namespace:
                        description: |-
                          namespace of the SharedSchedule, where that is another one. Whoever writes this has to be
                          allowed to get it there.
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: 'write the name of a namespace: lower case letters,
                            digits or ''-'', beginning and ending with a letter or
                            digit'
                          rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                    required:
                    - name
                    type: object
                  timezone:
                    default: UTC
                    description: timezone is an IANA name, such as Europe/Berlin.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: write an IANA time zone, such as UTC or Europe/Berlin
                      rule: self.matches(r'^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$')
                    - message: 'this name means another zone on another host: write
                        an IANA time zone, such as UTC or Europe/Berlin'
                      rule: '!self.matches(r''^(Local|localtime|posixrules|(posix|right)/.*)$'')'
                  windows:
                    description: windows are spans to the minute. They exclude daysOfWeek
                      and hoursOfDay.
                    items:
                      description: Window is a span of wall-clock time on each of
                        its days.
                      properties:
                        days:
                          description: days on which the window starts, written as
                            in daysOfWeek.
                          items:
                            maxLength: 128
                            type: string
                            x-kubernetes-validations:
                            - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                                ? "this is a dash: type a hyphen, as in mon-fri" :
                                "write weekdays in lower case (mon, tue, wed, thu,
                                fri, sat, sun), ranges such as mon-fri, or comma lists
                                such as mon-wed,fri"'
                              rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                          maxItems: 7
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        end:
                          description: |-
                            end is the minute after the last, as HH:MM. Where it is not later than start
                            the window runs past midnight and belongs to the day it starts on.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: write a time of day as HH:MM, from 00:00 to 23:59;
                              midnight is 00:00
                            rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                        start:
                          description: start is the first minute, as HH:MM.
                          maxLength: 32
                          type: string
                          x-kubernetes-validations:
                          - message: write a time of day as HH:MM, from 00:00 to 23:59;
                              midnight is 00:00
                            rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                      required:
                      - days
                      - end
                      - start
                      type: object
                    maxItems: 50
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - fieldPath: .hoursOfDay
                  message: 'daysOfWeek is set, so hoursOfDay must be too: write 0-23
                    for the whole day'
                  rule: '!(has(self.daysOfWeek) && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay)
                    && size(self.hoursOfDay) > 0)'
                - fieldPath: .daysOfWeek
                  message: 'hoursOfDay is set, so daysOfWeek must be too: write mon-sun
                    for every day'
                  rule: '!(has(self.hoursOfDay) && size(self.hoursOfDay) > 0) || (has(self.daysOfWeek)
                    && size(self.daysOfWeek) > 0)'
                - fieldPath: .windows
                  message: write either windows or daysOfWeek with hoursOfDay, not
                    both
                  rule: (!has(self.windows) || size(self.windows) == 0) || ((!has(self.daysOfWeek)
                    || size(self.daysOfWeek) == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay)
                    == 0))
                - message: 'this schedule is never active: write daysOfWeek with hoursOfDay,
                    or windows, or exceptions, or ref; or set enabled to false'
                  rule: (has(self.enabled) && !self.enabled) || has(self.ref) || (has(self.daysOfWeek)
                    && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay) && size(self.hoursOfDay)
                    > 0) || (has(self.windows) && size(self.windows) > 0) || (has(self.exceptions)
                    && size(self.exceptions) > 0) || (has(self.exceptionsFrom) &&
                    size(self.exceptionsFrom) > 0)
                - fieldPath: .ref
                  message: 'ref says when: take daysOfWeek, hoursOfDay and windows
                    out, or ref'
                  rule: '!has(self.ref) || ((!has(self.daysOfWeek) || size(self.daysOfWeek)
                    == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay) == 0)
                    && (!has(self.windows) || size(self.windows) == 0))'
                - fieldPath: .timezone
                  message: 'the SharedSchedule that ref names has the time zone: take
                    this one out'
                  rule: '!has(self.ref) || !has(self.timezone) || self.timezone ==
                    ''UTC'''
              shutdownWhenIdle:
                description: |-
                  shutdownWhenIdle, when true, lets the Machine go as soon as no Pod works on its Node
                  any more, and after gracefulShutdownTimeout at the latest. From the end of the window
                  on no new Pod comes: the Node has the taint 5spot.finos.org/closing:NoSchedule.
                type: boolean
              startEarly:
                description: |-
                  startEarly is how long before its window opens the Machine is made, to be Ready when it does:
                  a time such as 10m, at most 24h, or auto for as long as the last starts took, at most an hour.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: write auto, or hours, minutes and seconds, such as 10m;
                    at most 24h
                  rule: self == 'auto' || self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              version:
                description: |-
                  version is the Kubernetes version of the Machine, such as v1.36.4. A change
                  takes effect with the next Machine. A KubeadmConfig needs one: where it is left
                  out, that of the Cluster's control plane.
                maxLength: 256
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: write a Kubernetes version, such as v1.36.4
                  rule: self.matches(r'^v?(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(-[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$')
            required:
            - clusterName
            - schedule
            type: object
            x-kubernetes-validations:
            - fieldPath: .bootstrapSpec
              message: set exactly one of bootstrapSpec and bootstrapRef
              rule: has(self.bootstrapSpec) != has(self.bootstrapRef)
            - fieldPath: .infrastructureSpec
              message: set exactly one of infrastructureSpec and infrastructureRef
              rule: has(self.infrastructureSpec) != has(self.infrastructureRef)
          status:
            default:
              observedGeneration: -1
            description: status is what the controllers saw and did.
            properties:
              appliedNodeTaints:
                description: |-
                  appliedNodeTaints mirrors the record on the Node: the taints that this
                  provider applied there.
                items:
                  description: NodeTaint is a taint, identified by key and effect.
                  properties:
                    effect:
                      description: |-
                        effect is NoSchedule, PreferNoSchedule or NoExecute, which also evicts every Pod
                        on the Node that does not tolerate the taint, those of DaemonSets included.
                      enum:
                      - NoSchedule
                      - PreferNoSchedule
                      - NoExecute
                      type: string
                    key:
                      description: |-
                        key is a qualified name: an optional DNS prefix and a slash, then a name of
                        at most 63 characters. Prefixes of Kubernetes, Cluster API, Aether and
                        5-Spot itself are reserved.
                      maxLength: 317
                      minLength: 1
                      type: string
                    value:
                      description: value is a label value of at most 63 characters.
                      maxLength: 63
                      nullable: true
                      type: string
                  required:
                  - effect
                  - key
                  type: object
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              bootstrapRef:
                description: bootstrapRef names the bootstrap object, while it exists.
                properties:
                  apiVersion:
                    description: apiVersion of the object.
                    maxLength: 317
                    minLength: 1
                    type: string
                  kind:
                    description: kind of the object.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: name of the object.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: namespace of the object.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - apiVersion
                - kind
                - name
                type: object
              clusterRef:
                description: |-
                  clusterRef names the Cluster once that was found. When it is gone, the ScheduledMachine
                  is deleted.
                properties:
                  name:
                    description: name of the Cluster.
                    maxLength: 253
                    minLength: 1
                    type: string
                  scheduledMachineUID:
                    description: |-
                      scheduledMachineUID is the uid of the ScheduledMachine that found the Cluster. A copy of it,
                      as out of a backup, has another uid: it waits for its Cluster instead.
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - name
                - scheduledMachineUID
                type: object
              conditions:
                description: |-
                  conditions tell the state in detail: Ready, Stalled, ScheduleActive, ScheduleValid,
                  ObjectsValid, MachineReady, NodeTainted, TaintOwnershipConflict, Paused.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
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
              inSchedule:
                description: inSchedule says whether the schedule asks for the Machine
                  now.
                type: boolean
              infrastructureRef:
                description: infrastructureRef names the infrastructure object, while
                  it exists.
                properties:
                  apiVersion:
                    description: apiVersion of the object.
                    maxLength: 317
                    minLength: 1
                    type: string
                  kind:
                    description: kind of the object.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: name of the object.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: namespace of the object.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - apiVersion
                - kind
                - name
                type: object
              lastScheduledTime:
                description: lastScheduledTime is when the last Machine was created.
                format: date-time
                type: string
              lastStarts:
                description: |-
                  lastStarts are the last five starts of a Machine, the latest at the end. They are kept while
                  startEarly is auto.
                items:
                  description: MachineStart is how long a Machine took to start.
                  properties:
                    created:
                      description: created is when the Machine was created.
                      format: date-time
                      type: string
                    ready:
                      description: ready is when it was Ready, and its Node had its
                        taints.
                      format: date-time
                      type: string
                  required:
                  - created
                  - ready
                  type: object
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              machineRef:
                description: machineRef names the Machine, while it exists.
                properties:
                  apiVersion:
                    description: apiVersion of the object.
                    maxLength: 317
                    minLength: 1
                    type: string
                  kind:
                    description: kind of the object.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: name of the object.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: namespace of the object.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - apiVersion
                - kind
                - name
                type: object
              nextActivation:
                description: nextActivation is the next instant at which the schedule
                  turns on.
                format: date-time
                type: string
              nextChange:
                description: nextChange is the earlier of nextActivation and nextCleanup.
                format: date-time
                type: string
              nextCleanup:
                description: nextCleanup is the next instant at which the schedule
                  turns off.
                format: date-time
                type: string
              nodeRef:
                description: nodeRef names the Node, once the Machine has one.
                properties:
                  apiVersion:
                    description: apiVersion of the Node, v1.
                    maxLength: 317
                    minLength: 1
                    type: string
                  kind:
                    description: kind of the Node, Node.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: name of the Node.
                    maxLength: 253
                    minLength: 1
                    type: string
                  uid:
                    description: 'uid of the Node: a Node of the same name with another
                      uid is another Node.'
                    maxLength: 64
                    type: string
                required:
                - apiVersion
                - kind
                - name
                type: object
              nodeWork:
                description: |-
                  nodeWork says what works on the Node of a Machine that goes once that is idle. It is
                  absent as long as that is not known.
                properties:
                  example:
                    description: example is one of them, as namespace/name.
                    maxLength: 317
                    type: string
                  pods:
                    description: pods is how many work there; with none the Machine
                      goes.
                    format: int32
                    minimum: 0
                    type: integer
                  shutdownSince:
                    description: |-
                      shutdownSince is when the shutdown began in which the Node was looked at. Of a later
                      one it says nothing.
                    format: date-time
                    type: string
                required:
                - pods
                - shutdownSince
                type: object
              observedGeneration:
                description: |-
                  observedGeneration is the spec's generation that the status speaks of; -1 until
                  the controller has looked at it.
                format: int64
                minimum: -1
                type: integer
              phase:
                description: phase sums the state up in a word.
                enum:
                - Pending
                - Active
                - ShuttingDown
                - Inactive
                - Disabled
                - Terminated
                - Error
                type: string
              providerID:
                description: providerID is the Machine's identifier at its provider.
                maxLength: 512
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
