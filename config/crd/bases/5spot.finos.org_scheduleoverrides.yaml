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
  name: scheduleoverrides.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: ScheduleOverride
    listKind: ScheduleOverrideList
    plural: scheduleoverrides
    singular: scheduleoverride
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.state
      name: State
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
    - jsonPath: .spec.reason
      name: Reason
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          ScheduleOverride starts or stops a ScheduledMachine or ScheduledPool until a given time, regardless of its
          schedule. An override of a SharedSchedule applies to every object that names that schedule in ref and has no
          override of its own. The name selects the target, such as batch.scheduledmachine or
          office-hours.sharedschedule, so each target has at most one override. The commands `kubectl 5spot start`
          and `kubectl 5spot stop` create ScheduleOverrides. An override is deleted and moved with its target.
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
            description: spec defines the state to enforce and when the override expires.
            properties:
              by:
                description: by is the user who requested the override. It must be
                  the caller or a user the caller may impersonate.
                maxLength: 1024
                type: string
              endsWithDrain:
                description: |-
                  endsWithDrain makes the manager delete the override as soon as its target has no Machine left to remove, so that Bookings
                  apply again. `kubectl 5spot stop` sets it if it only limits a drain, or only removes Machines above the scheduled size.
                  It applies only with the state Stopped.
                type: boolean
              nodeDrainTimeout:
                description: |-
                  nodeDrainTimeout replaces the field of that name in the target until the override expires. It counts from the start of
                  the drain, and needs the state Stopped. The value is a duration from 1s to 24h, such as 10m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be a duration from 1s to 24h in hours, minutes and
                    seconds, such as 10m
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) >= duration('1s') && duration(self)
                    <= duration('24h')
              reason:
                description: reason is a human-readable explanation of why the schedule
                  is overridden.
                maxLength: 256
                type: string
              state:
                description: |-
                  state is Started to run the Machine, or Stopped to shut it down.
                  The manager sets Reclaimed after an emergency reclaim of a ScheduledMachine.
                enum:
                - Started
                - Stopped
                - Reclaimed
                type: string
              until:
                description: |-
                  until is the time at which the override expires and the schedule applies again. This field is required
                  unless state is Reclaimed. Expired overrides are deleted.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
            required:
            - state
            type: object
            x-kubernetes-validations:
            - fieldPath: .until
              message: 'until is required: set it to the time at which the override
                expires, such as 2026-12-21T21:00:00Z'
              rule: has(self.until) || has(self.state) && self.state == 'Reclaimed'
            - fieldPath: .nodeDrainTimeout
              message: 'nodeDrainTimeout needs the state Stopped: remove the field,
                or change the state'
              rule: '!has(self.nodeDrainTimeout) || has(self.state) && self.state
                == ''Stopped'''
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
