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
  name: bookings.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: Booking
    listKind: BookingList
    plural: bookings
    singular: booking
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
    - jsonPath: .spec.by
      name: By
      type: string
    - jsonPath: .spec.until
      name: Until
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.from
      name: From
      priority: 1
      type: string
    - jsonPath: .spec.reason
      name: Purpose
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
          Booking keeps the scheduled Nodes of one Cluster running for a period, as one more window of their schedules.
          Bookings only add hours, so any number of users can hold the same Cluster. The command `kubectl 5spot book`
          creates Bookings.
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
            description: spec defines which Cluster is needed, and when.
            properties:
              by:
                description: |-
                  by is the user who holds the Booking. It must be the caller or a user the caller may impersonate. Only this
                  user and the administrators of the Cluster can change or delete the Booking.
                maxLength: 1024
                type: string
              clusterName:
                description: |-
                  clusterName is the name of the Cluster, in the same namespace. By default, the Booking applies to each
                  schedule of this Cluster's pools that has an outside size. The field cannot be changed.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'must be the name of a Cluster: 1 to 63 letters, digits,
                    ''.'', ''_'' or ''-'', beginning with a letter or digit'
                  rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')
                - message: 'cannot be changed: create another Booking for the other
                    Cluster'
                  rule: self == oldSelf
              from:
                description: from is the start of the Booking. By default, the Booking
                  applies at once.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: must be a time such as 2027-01-09T08:00:00Z
                  rule: self >= timestamp('1970-01-01T00:00:00Z')
              reason:
                description: reason explains to other users why the Cluster is needed.
                maxLength: 256
                type: string
              scheduledMachine:
                description: |-
                  scheduledMachine books the Cluster's ScheduledMachine of this name, instead of its pools. It cannot be
                  combined with scheduledPool.
                maxLength: 253
                minLength: 1
                type: string
              scheduledPool:
                description: |-
                  scheduledPool limits the Booking to the ScheduledPool of this name. Its pools in other Clusters are not
                  booked. A ScheduledPool without an outside size is booked only by name.
                maxLength: 253
                minLength: 1
                type: string
              until:
                description: |-
                  until is the end of the Booking. It must be at most 31 days after from or, without from, after the
                  creation of the Booking. The manager deletes the Booking a day after its end.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: must be a time such as 2027-01-09T14:00:00Z
                  rule: self >= timestamp('1970-01-01T00:00:00Z')
            required:
            - clusterName
            - until
            type: object
            x-kubernetes-validations:
            - fieldPath: .until
              message: must be later than from
              rule: '!has(self.from) || !has(self.until) || self.until > self.from'
            - fieldPath: .until
              message: 'must be at most 31 days after from: shorten the Booking, or
                change the schedule'
              rule: '!has(self.from) || !has(self.until) || self.until <= self.from
                + duration(''744h'')'
            - fieldPath: .scheduledMachine
              message: 'cannot be combined with scheduledPool: create one Booking
                for each'
              rule: '!has(self.scheduledPool) || !has(self.scheduledMachine)'
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the Booking.
            properties:
              conditions:
                description: |-
                  conditions describe the state in detail. The condition types are Ready and Stalled. Ready is True while the
                  Nodes that the Booking adds are usable, and each booked pool that wants Nodes has a usable one.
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
              observedGeneration:
                description: |-
                  observedGeneration is the generation of the spec that this status describes. It is -1 until the
                  controller has reconciled the object.
                format: int64
                minimum: -1
                type: integer
              verdict:
                description: |-
                  verdict is the most important fact about the Booking. Its severity is at most Warning, because the pools
                  report their own problems, and one user's mistake is no problem of the fleet.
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
