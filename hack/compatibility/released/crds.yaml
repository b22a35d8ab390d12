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
  name: aetheraddons.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: AetherAddon
    listKind: AetherAddonList
    plural: aetheraddons
    shortNames:
    - aa
    singular: aetheraddon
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
    - jsonPath: .status.updatedClusters
      name: Updated
      type: integer
    - jsonPath: .status.readyClusters
      name: Running
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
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
        description: AetherAddon installs Aether in every Cluster that it selects
          and keeps it up to date.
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
            description: spec is the desired state of the AetherAddon.
            properties:
              agent:
                description: agent configures the aether-agent DaemonSet.
                properties:
                  cniBinDir:
                    description: |-
                      cniBinDir is the absolute path of the directory in which the container runtime looks for CNI
                      plugin binaries. Defaults to /opt/cni/bin. GKE, k3s and MicroK8s use a different directory.
                    maxLength: 512
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: must be an absolute path, such as /opt/cni/bin
                      rule: self.matches(r'^(/[A-Za-z0-9._-]+)+$') && !self.matches(r'/[.][.]?(/|$)')
                  cniConfDir:
                    description: |-
                      cniConfDir is the absolute path of the directory from which the container runtime loads its CNI
                      configuration. Defaults to /etc/cni/net.d. k3s and MicroK8s use a different directory.
                    maxLength: 512
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: must be an absolute path, such as /etc/cni/net.d
                      rule: self.matches(r'^(/[A-Za-z0-9._-]+)+$') && !self.matches(r'/[.][.]?(/|$)')
                  conflistReassert:
                    description: |-
                      conflistReassert makes the agent restore the aether-cni entry in the CNI configuration when another
                      program removes it. Defaults to true. If it is false, the agent does not restore the entry, and does not
                      check the CNI configuration before it becomes Ready and removes the startup taint.
                    type: boolean
                  healthPort:
                    description: |-
                      healthPort is the host port on which the agent serves the kubelet's liveness and readiness probes.
                      It is bound to the loopback interface only. Defaults to 9441. Change it if another process on the
                      nodes uses that port.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  metricsPort:
                    description: |-
                      metricsPort is the host port on which the agent serves metrics. Defaults to 9442. If the port is
                      already in use, the agent runs without serving metrics.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  resources:
                    description: resources replaces the default resource requests
                      and limits of the agent container.
                    properties:
                      claims:
                        description: |-
                          Claims lists the names of resources, defined in spec.resourceClaims,
                          that are used by this container.

                          This field depends on the
                          DynamicResourceAllocation feature gate.

                          This field is immutable. It can only be set for containers.
                        items:
                          description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                          properties:
                            name:
                              description: |-
                                Name must match the name of one entry in pod.spec.resourceClaims of
                                the Pod where this field is used. It makes that resource available
                                inside a container.
                              type: string
                            request:
                              description: |-
                                Request is the name chosen for a request in the referenced claim.
                                If empty, everything from the claim is made available, otherwise
                                only the result of this request.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,3}))?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Limits describes the maximum amount of compute resources allowed.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,3}))?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Requests describes the minimum amount of compute resources required.
                          If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                          otherwise to an implementation-defined value. Requests cannot exceed Limits.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                    type: object
                  tolerations:
                    description: |-
                      tolerations restricts which tainted Nodes run an agent. By default, agents tolerate every taint.
                      If this field is set, agents have only these tolerations, the ones that Kubernetes adds to every
                      DaemonSet Pod, and one for Aether's startup taint. A change that would remove the agent from a
                      Node is not applied, because no new Pod could start on that Node. To make such a change,
                      uninstall Aether from the Cluster first.
                    items:
                      description: |-
                        The pod this Toleration is attached to tolerates any taint that matches
                        the triple <key,value,effect> using the matching operator <operator>.
                      properties:
                        effect:
                          description: |-
                            Effect indicates the taint effect to match. Empty means match all taint effects.
                            When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                          type: string
                        key:
                          description: |-
                            Key is the taint key that the toleration applies to. Empty means match all taint keys.
                            If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                          type: string
                        operator:
                          description: |-
                            Operator represents a key's relationship to the value.
                            Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                            Exists is equivalent to wildcard for value, so that a pod can
                            tolerate all taints of a particular category.
                            Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                          type: string
                        tolerationSeconds:
                          description: |-
                            TolerationSeconds represents the period of time the toleration (which must be
                            of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                            it is not set, which means tolerate the taint forever (do not evict). Zero and
                            negative values will be treated as 0 (evict immediately) by the system.
                          format: int64
                          type: integer
                        value:
                          description: |-
                            Value is the taint value the toleration matches to.
                            If the operator is Exists, the value should be empty, otherwise just a regular string.
                          type: string
                      type: object
                    maxItems: 50
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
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
              deletionPolicy:
                default: Delete
                description: |-
                  deletionPolicy specifies what happens to Aether when a Cluster is no longer selected or this
                  object is deleted. Delete uninstalls Aether from the workload cluster and all its nodes.
                  Orphan leaves Aether running, unmanaged. Defaults to Delete.
                enum:
                - Delete
                - Orphan
                type: string
              guard:
                description: guard configures the aether-guard Deployment.
                properties:
                  maxClosed:
                    anyOf:
                    - type: integer
                    - type: string
                    description: |-
                      maxClosed limits how many Nodes the guard taints when agents fail, so that a cluster-wide fault
                      does not make every Node unschedulable. The value is a number of Nodes or a percentage, which is
                      rounded up. Defaults to 20%. New and rebooted Nodes are tainted regardless of the limit, but
                      count toward it.
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of nodes, such as 2, or a percentage,
                        such as 20%
                      rule: 'type(self) == int ? self >= 0 && self <= 100000 : self.matches(r''^(100|[1-9]?[0-9])%$'')'
                  replicas:
                    description: replicas is the number of guard Pods. They elect
                      one leader. Defaults to 2.
                    format: int32
                    maximum: 5
                    minimum: 1
                    type: integer
                  resources:
                    description: resources replaces the default resource requests
                      and limits of the guard container.
                    properties:
                      claims:
                        description: |-
                          Claims lists the names of resources, defined in spec.resourceClaims,
                          that are used by this container.

                          This field depends on the
                          DynamicResourceAllocation feature gate.

                          This field is immutable. It can only be set for containers.
                        items:
                          description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                          properties:
                            name:
                              description: |-
                                Name must match the name of one entry in pod.spec.resourceClaims of
                                the Pod where this field is used. It makes that resource available
                                inside a container.
                              type: string
                            request:
                              description: |-
                                Request is the name chosen for a request in the referenced claim.
                                If empty, everything from the claim is made available, otherwise
                                only the result of this request.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,3}))?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Limits describes the maximum amount of compute resources allowed.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,3}))?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Requests describes the minimum amount of compute resources required.
                          If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                          otherwise to an implementation-defined value. Requests cannot exceed Limits.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                    type: object
                  tolerations:
                    description: |-
                      tolerations are added to the guard Pods. By default, the guard tolerates only Aether's startup
                      taint and the control plane taint. Set this field if every Node of a cluster has some other
                      taint; otherwise the guard Pods stay Pending.
                    items:
                      description: |-
                        The pod this Toleration is attached to tolerates any taint that matches
                        the triple <key,value,effect> using the matching operator <operator>.
                      properties:
                        effect:
                          description: |-
                            Effect indicates the taint effect to match. Empty means match all taint effects.
                            When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                          type: string
                        key:
                          description: |-
                            Key is the taint key that the toleration applies to. Empty means match all taint keys.
                            If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                          type: string
                        operator:
                          description: |-
                            Operator represents a key's relationship to the value.
                            Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                            Exists is equivalent to wildcard for value, so that a pod can
                            tolerate all taints of a particular category.
                            Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                          type: string
                        tolerationSeconds:
                          description: |-
                            TolerationSeconds represents the period of time the toleration (which must be
                            of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                            it is not set, which means tolerate the taint forever (do not evict). Zero and
                            negative values will be treated as 0 (evict immediately) by the system.
                          format: int64
                          type: integer
                        value:
                          description: |-
                            Value is the taint value the toleration matches to.
                            If the operator is Exists, the value should be empty, otherwise just a regular string.
                          type: string
                      type: object
                    maxItems: 50
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              images:
                description: |-
                  images overrides the container images of Aether, for example to use a private registry
                  or a custom build. Defaults to the images released with this provider.
                properties:
                  agent:
                    description: agent is the image of the aether-agent DaemonSet,
                      such as registry.example.com/aether-agent:v0.1.0.
                    maxLength: 512
                    minLength: 1
                    type: string
                  guard:
                    description: guard is the image of the aether-guard Deployment,
                      such as registry.example.com/aether-guard:v0.1.0.
                    maxLength: 512
                    minLength: 1
                    type: string
                type: object
              patches:
                description: |-
                  patches is a list of kustomize patches for settings that have no dedicated field. They are
                  applied to Aether's manifests in order, after all other fields.
                items:
                  description: |-
                    Patch modifies Aether's manifests before they are applied. It works like an entry of the
                    patches field in a kustomization.yaml file.
                  properties:
                    patch:
                      description: patch is a strategic merge patch, or a JSON patch
                        (RFC 6902) in YAML or JSON.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    target:
                      description: |-
                        target selects the objects to patch. It can be omitted for a strategic merge patch that
                        includes the kind and name of its object.
                      minProperties: 1
                      properties:
                        annotationSelector:
                          description: annotationSelector selects objects by annotation.
                            It uses the syntax of a label selector.
                          maxLength: 1024
                          type: string
                        group:
                          description: group is the API group of the objects to patch,
                            such as apps.
                          maxLength: 253
                          type: string
                        kind:
                          description: kind is the kind of the objects to patch, such
                            as DaemonSet.
                          maxLength: 63
                          type: string
                        labelSelector:
                          description: labelSelector selects objects by label, such
                            as app.kubernetes.io/name=aether-agent.
                          maxLength: 1024
                          type: string
                        name:
                          description: name is a regular expression for the names
                            of the objects to patch.
                          maxLength: 253
                          type: string
                        namespace:
                          description: namespace is a regular expression for the namespaces
                            of the objects to patch.
                          maxLength: 253
                          type: string
                        version:
                          description: version is the API version of the objects to
                            patch, such as v1.
                          maxLength: 63
                          type: string
                      type: object
                  required:
                  - patch
                  type: object
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              rollout:
                description: rollout controls how changes are rolled out across the
                  selected Clusters.
                properties:
                  maxClusters:
                    default: 1
                    description: |-
                      maxClusters is the maximum number of Clusters in which Aether is being installed, updated or uninstalled
                      at the same time. Defaults to 1. The limit also applies when the AetherAddon is deleted. A Cluster in
                      which a change fails keeps counting toward the limit, so a bad change affects at most this many
                      Clusters. An unreachable Cluster does not count, and is updated when it is reachable again. A Cluster
                      also stops counting if, after 10 minutes, only one Node or up to 10% of its Nodes are not updated.
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                type: object
            required:
            - clusterSelector
            type: object
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the AetherAddon.
            properties:
              clusters:
                description: |-
                  clusters is the number of selected Clusters. While the AetherAddon is being deleted, it is
                  the number of Clusters that the AetherAddon still manages.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              conditions:
                description: |-
                  conditions describe the current state of the AetherAddon. The types are Ready, Stalled,
                  ClustersSelected, RolledOut, ClustersReady and Paused. Ready is True when the spec is rolled
                  out to every selected Cluster that can currently be updated.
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
                  observedGeneration is the metadata.generation that this status describes. It is -1 until
                  the controller first reconciles the AetherAddon.
                format: int64
                minimum: -1
                type: integer
              readyClusters:
                description: readyClusters is the number of selected Clusters in which
                  Aether is Ready.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              updatedClusters:
                description: updatedClusters is the number of selected Clusters whose
                  AetherInstallation has the current spec.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              verdict:
                description: verdict is the most important fact about the AetherAddon.
                properties:
                  basis:
                    description: |-
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                      manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  labels:
    cluster.x-k8s.io/v1beta2: v1alpha1
    clusterctl.cluster.x-k8s.io: ""
  name: aetherinstallations.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: AetherInstallation
    listKind: AetherInstallationList
    plural: aetherinstallations
    shortNames:
    - ai
    singular: aetherinstallation
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.addonName
      name: Addon
      type: string
    - jsonPath: .status.verdict.severity
      name: Severity
      type: string
    - jsonPath: .status.verdict.reason
      name: Verdict
      type: string
    - jsonPath: .status.agents.desired
      name: Desired
      type: integer
    - jsonPath: .status.agents.ready
      name: Agents
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: State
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
          AetherInstallation represents Aether in one workload cluster and has the same name as the Cluster.
          It is created, updated and deleted by an AetherAddon.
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
            description: spec is the desired state of Aether in the Cluster.
            properties:
              addonName:
                description: |-
                  addonName is the name of the AetherAddon, in the same namespace, that manages this
                  AetherInstallation. It changes when another AetherAddon adopts the Cluster.
                maxLength: 253
                minLength: 1
                type: string
              agent:
                description: agent configures the aether-agent DaemonSet.
                properties:
                  cniBinDir:
                    description: |-
                      cniBinDir is the absolute path of the directory in which the container runtime looks for CNI
                      plugin binaries. Defaults to /opt/cni/bin. GKE, k3s and MicroK8s use a different directory.
                    maxLength: 512
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: must be an absolute path, such as /opt/cni/bin
                      rule: self.matches(r'^(/[A-Za-z0-9._-]+)+$') && !self.matches(r'/[.][.]?(/|$)')
                  cniConfDir:
                    description: |-
                      cniConfDir is the absolute path of the directory from which the container runtime loads its CNI
                      configuration. Defaults to /etc/cni/net.d. k3s and MicroK8s use a different directory.
                    maxLength: 512
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: must be an absolute path, such as /etc/cni/net.d
                      rule: self.matches(r'^(/[A-Za-z0-9._-]+)+$') && !self.matches(r'/[.][.]?(/|$)')
                  conflistReassert:
                    description: |-
                      conflistReassert makes the agent restore the aether-cni entry in the CNI configuration when another
                      program removes it. Defaults to true. If it is false, the agent does not restore the entry, and does not
                      check the CNI configuration before it becomes Ready and removes the startup taint.
                    type: boolean
                  healthPort:
                    description: |-
                      healthPort is the host port on which the agent serves the kubelet's liveness and readiness probes.
                      It is bound to the loopback interface only. Defaults to 9441. Change it if another process on the
                      nodes uses that port.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  metricsPort:
                    description: |-
                      metricsPort is the host port on which the agent serves metrics. Defaults to 9442. If the port is
                      already in use, the agent runs without serving metrics.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  resources:
                    description: resources replaces the default resource requests
                      and limits of the agent container.
                    properties:
                      claims:
                        description: |-
                          Claims lists the names of resources, defined in spec.resourceClaims,
                          that are used by this container.

                          This field depends on the
                          DynamicResourceAllocation feature gate.

                          This field is immutable. It can only be set for containers.
                        items:
                          description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                          properties:
                            name:
                              description: |-
                                Name must match the name of one entry in pod.spec.resourceClaims of
                                the Pod where this field is used. It makes that resource available
                                inside a container.
                              type: string
                            request:
                              description: |-
                                Request is the name chosen for a request in the referenced claim.
                                If empty, everything from the claim is made available, otherwise
                                only the result of this request.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,3}))?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Limits describes the maximum amount of compute resources allowed.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,3}))?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Requests describes the minimum amount of compute resources required.
                          If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                          otherwise to an implementation-defined value. Requests cannot exceed Limits.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                    type: object
                  tolerations:
                    description: |-
                      tolerations restricts which tainted Nodes run an agent. By default, agents tolerate every taint.
                      If this field is set, agents have only these tolerations, the ones that Kubernetes adds to every
                      DaemonSet Pod, and one for Aether's startup taint. A change that would remove the agent from a
                      Node is not applied, because no new Pod could start on that Node. To make such a change,
                      uninstall Aether from the Cluster first.
                    items:
                      description: |-
                        The pod this Toleration is attached to tolerates any taint that matches
                        the triple <key,value,effect> using the matching operator <operator>.
                      properties:
                        effect:
                          description: |-
                            Effect indicates the taint effect to match. Empty means match all taint effects.
                            When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                          type: string
                        key:
                          description: |-
                            Key is the taint key that the toleration applies to. Empty means match all taint keys.
                            If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                          type: string
                        operator:
                          description: |-
                            Operator represents a key's relationship to the value.
                            Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                            Exists is equivalent to wildcard for value, so that a pod can
                            tolerate all taints of a particular category.
                            Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                          type: string
                        tolerationSeconds:
                          description: |-
                            TolerationSeconds represents the period of time the toleration (which must be
                            of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                            it is not set, which means tolerate the taint forever (do not evict). Zero and
                            negative values will be treated as 0 (evict immediately) by the system.
                          format: int64
                          type: integer
                        value:
                          description: |-
                            Value is the taint value the toleration matches to.
                            If the operator is Exists, the value should be empty, otherwise just a regular string.
                          type: string
                      type: object
                    maxItems: 50
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              clusterName:
                description: |-
                  clusterName is the name of the Cluster, in the same namespace. It must equal metadata.name and is
                  immutable.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: clusterName cannot be changed
                  rule: self == oldSelf
              deletionPolicy:
                default: Delete
                description: |-
                  deletionPolicy specifies what happens to Aether when a Cluster is no longer selected or this
                  object is deleted. Delete uninstalls Aether from the workload cluster and all its nodes.
                  Orphan leaves Aether running, unmanaged. Defaults to Delete.
                enum:
                - Delete
                - Orphan
                type: string
              guard:
                description: guard configures the aether-guard Deployment.
                properties:
                  maxClosed:
                    anyOf:
                    - type: integer
                    - type: string
                    description: |-
                      maxClosed limits how many Nodes the guard taints when agents fail, so that a cluster-wide fault
                      does not make every Node unschedulable. The value is a number of Nodes or a percentage, which is
                      rounded up. Defaults to 20%. New and rebooted Nodes are tainted regardless of the limit, but
                      count toward it.
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number of nodes, such as 2, or a percentage,
                        such as 20%
                      rule: 'type(self) == int ? self >= 0 && self <= 100000 : self.matches(r''^(100|[1-9]?[0-9])%$'')'
                  replicas:
                    description: replicas is the number of guard Pods. They elect
                      one leader. Defaults to 2.
                    format: int32
                    maximum: 5
                    minimum: 1
                    type: integer
                  resources:
                    description: resources replaces the default resource requests
                      and limits of the guard container.
                    properties:
                      claims:
                        description: |-
                          Claims lists the names of resources, defined in spec.resourceClaims,
                          that are used by this container.

                          This field depends on the
                          DynamicResourceAllocation feature gate.

                          This field is immutable. It can only be set for containers.
                        items:
                          description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                          properties:
                            name:
                              description: |-
                                Name must match the name of one entry in pod.spec.resourceClaims of
                                the Pod where this field is used. It makes that resource available
                                inside a container.
                              type: string
                            request:
                              description: |-
                                Request is the name chosen for a request in the referenced claim.
                                If empty, everything from the claim is made available, otherwise
                                only the result of this request.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,3}))?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Limits describes the maximum amount of compute resources allowed.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?[0-9]{1,3}))?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Requests describes the minimum amount of compute resources required.
                          If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                          otherwise to an implementation-defined value. Requests cannot exceed Limits.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                    type: object
                  tolerations:
                    description: |-
                      tolerations are added to the guard Pods. By default, the guard tolerates only Aether's startup
                      taint and the control plane taint. Set this field if every Node of a cluster has some other
                      taint; otherwise the guard Pods stay Pending.
                    items:
                      description: |-
                        The pod this Toleration is attached to tolerates any taint that matches
                        the triple <key,value,effect> using the matching operator <operator>.
                      properties:
                        effect:
                          description: |-
                            Effect indicates the taint effect to match. Empty means match all taint effects.
                            When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                          type: string
                        key:
                          description: |-
                            Key is the taint key that the toleration applies to. Empty means match all taint keys.
                            If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                          type: string
                        operator:
                          description: |-
                            Operator represents a key's relationship to the value.
                            Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                            Exists is equivalent to wildcard for value, so that a pod can
                            tolerate all taints of a particular category.
                            Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                          type: string
                        tolerationSeconds:
                          description: |-
                            TolerationSeconds represents the period of time the toleration (which must be
                            of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                            it is not set, which means tolerate the taint forever (do not evict). Zero and
                            negative values will be treated as 0 (evict immediately) by the system.
                          format: int64
                          type: integer
                        value:
                          description: |-
                            Value is the taint value the toleration matches to.
                            If the operator is Exists, the value should be empty, otherwise just a regular string.
                          type: string
                      type: object
                    maxItems: 50
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              images:
                description: |-
                  images overrides the container images of Aether, for example to use a private registry
                  or a custom build. Defaults to the images released with this provider.
                properties:
                  agent:
                    description: agent is the image of the aether-agent DaemonSet,
                      such as registry.example.com/aether-agent:v0.1.0.
                    maxLength: 512
                    minLength: 1
                    type: string
                  guard:
                    description: guard is the image of the aether-guard Deployment,
                      such as registry.example.com/aether-guard:v0.1.0.
                    maxLength: 512
                    minLength: 1
                    type: string
                type: object
              patches:
                description: |-
                  patches is a list of kustomize patches for settings that have no dedicated field. They are
                  applied to Aether's manifests in order, after all other fields.
                items:
                  description: |-
                    Patch modifies Aether's manifests before they are applied. It works like an entry of the
                    patches field in a kustomization.yaml file.
                  properties:
                    patch:
                      description: patch is a strategic merge patch, or a JSON patch
                        (RFC 6902) in YAML or JSON.
                      maxLength: 16384
                      minLength: 1
                      type: string
                    target:
                      description: |-
                        target selects the objects to patch. It can be omitted for a strategic merge patch that
                        includes the kind and name of its object.
                      minProperties: 1
                      properties:
                        annotationSelector:
                          description: annotationSelector selects objects by annotation.
                            It uses the syntax of a label selector.
                          maxLength: 1024
                          type: string
                        group:
                          description: group is the API group of the objects to patch,
                            such as apps.
                          maxLength: 253
                          type: string
                        kind:
                          description: kind is the kind of the objects to patch, such
                            as DaemonSet.
                          maxLength: 63
                          type: string
                        labelSelector:
                          description: labelSelector selects objects by label, such
                            as app.kubernetes.io/name=aether-agent.
                          maxLength: 1024
                          type: string
                        name:
                          description: name is a regular expression for the names
                            of the objects to patch.
                          maxLength: 253
                          type: string
                        namespace:
                          description: namespace is a regular expression for the namespaces
                            of the objects to patch.
                          maxLength: 253
                          type: string
                        version:
                          description: version is the API version of the objects to
                            patch, such as v1.
                          maxLength: 63
                          type: string
                      type: object
                  required:
                  - patch
                  type: object
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              release:
                description: |-
                  release identifies the provider release whose manifests are applied. After a provider upgrade, the
                  workload cluster is not changed until the AetherAddon's rollout updates this field.
                maxLength: 128
                minLength: 1
                type: string
            required:
            - addonName
            - clusterName
            - release
            type: object
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of Aether in the Cluster.
            properties:
              agents:
                description: agents counts the Nodes that should run an agent and
                  the Nodes that have a Ready agent.
                properties:
                  desired:
                    description: desired is the number of Nodes that should run an
                      agent.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  ready:
                    description: ready is the number of Nodes that have a Ready agent.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
              conditions:
                description: |-
                  conditions describe the current state. The types are Ready, Stalled, Applied, AgentsReady,
                  GuardReady, PodsBypassed and Paused.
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
                description: observedGeneration is the generation that this status
                  describes. It is -1 until the first reconcile.
                format: int64
                minimum: -1
                type: integer
              readyGeneration:
                description: |-
                  readyGeneration is the latest generation that was rolled out successfully: the agents and the guard
                  became Ready, and an agent set up the network of a test Pod. After 10 minutes, the rollout counts as
                  successful even if one Node, or up to 10% of the Nodes, has no Ready agent. The AetherAddon's rollout
                  moves on when this field equals metadata.generation, so a Node that fails later does not block other
                  Clusters.
                format: int64
                minimum: 1
                type: integer
              verdict:
                description: verdict is the most important fact about the AetherInstallation.
                properties:
                  basis:
                    description: |-
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                      manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
        x-kubernetes-validations:
        - fieldPath: .spec.clusterName
          message: metadata.name must equal spec.clusterName
          rule: self.metadata.name == self.spec.clusterName
    served: true
    storage: true
    subresources:
      status: {}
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
                  Nodes that the Booking adds are usable.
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
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                      manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
                            basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                            manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                      manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
    - jsonPath: .spec.clusterName
      name: Cluster
      type: string
    - jsonPath: .status.verdict.severity
      name: Severity
      type: string
    - jsonPath: .status.verdict.reason
      name: Verdict
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.nextSizeTime
      name: Next Change
      type: string
    - jsonPath: .status.nextSize
      name: To
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.nodeRef.name
      name: Node
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="NodeTainted")].status
      name: Tainted
      priority: 1
      type: string
    - jsonPath: .status.inSchedule
      name: In Schedule
      priority: 1
      type: boolean
    - jsonPath: .status.conditions[?(@.type=="ScheduleActive")].reason
      name: Because
      priority: 1
      type: string
    - jsonPath: .status.nextChange
      name: Next Transition
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Paused")].status
      name: Paused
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
          ScheduledMachine creates and deletes a Cluster API Machine on a schedule, and manages the taints of its
          Node.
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
            description: spec is the desired state of the ScheduledMachine.
            properties:
              bootstrapRef:
                description: bootstrapRef refers to a bootstrap template that is cloned
                  for each Machine.
                properties:
                  apiGroup:
                    description: apiGroup of the template, such as infrastructure.cluster.x-k8s.io.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be the API group of a Cluster API provider without
                        a version, such as infrastructure.cluster.x-k8s.io; built-in
                        Kubernetes kinds (apps, batch) are not allowed
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)+$')
                    - message: 'built-in Kubernetes kinds (groups that end in .k8s.io)
                        are not allowed: use the API group of a Cluster API provider,
                        such as infrastructure.cluster.x-k8s.io'
                      rule: '!self.matches(r''^(.*\.)?k8s\.io$'')'
                    - message: 'this API group contains no provider templates: use
                        the API group of a Cluster API provider, such as infrastructure.cluster.x-k8s.io'
                      rule: self != 'cluster.x-k8s.io' && self != '5spot.finos.org'
                  kind:
                    description: kind of the template, such as KubeadmConfigTemplate.
                      It must end in Template.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be a kind in CamelCase that ends in Template,
                        such as KubeadmConfigTemplate
                      rule: self.matches(r'^[A-Z][A-Za-z0-9]*Template$')
                  name:
                    description: name of the template.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of a template in this namespace:
                        lower case letters, digits, ''-'' or ''.'', beginning and
                        ending with a letter or digit'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                required:
                - apiGroup
                - kind
                - name
                type: object
                x-kubernetes-validations:
                - fieldPath: .apiGroup
                  message: 'must not be an infrastructure provider''s API group: use
                    a bootstrap provider''s group, such as bootstrap.cluster.x-k8s.io'
                  rule: '!has(self.apiGroup) || !self.apiGroup.startsWith(''infrastructure.'')'
              bootstrapSpec:
                description: |-
                  bootstrapSpec is the bootstrap object to create with each Machine.
                  It cannot be combined with bootstrapRef. Without templatesFrom, one of the two is required.
                properties:
                  apiVersion:
                    description: apiVersion of the object, such as bootstrap.cluster.x-k8s.io/v1beta2.
                    maxLength: 317
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be the API group of a Cluster API provider and
                        a version, such as bootstrap.cluster.x-k8s.io/v1beta2; built-in
                        Kubernetes kinds (v1, apps/v1) are not allowed
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)+/[a-z]([-a-z0-9]*[a-z0-9])?$')
                    - message: 'built-in Kubernetes kinds (groups that end in .k8s.io)
                        are not allowed: use the API group of a Cluster API provider,
                        such as bootstrap.cluster.x-k8s.io/v1beta2'
                      rule: '!self.matches(r''^([^/]*\.)?k8s\.io/'')'
                    - message: 'this API group contains no provider kinds: use the
                        API group of a Cluster API provider, such as bootstrap.cluster.x-k8s.io/v1beta2'
                      rule: '!self.matches(r''^(cluster\.x-k8s\.io|5spot\.finos\.org)/'')'
                  kind:
                    description: kind of the object, such as KubeadmConfig.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be a kind in CamelCase, such as KubeadmConfig
                      rule: self.matches(r'^[A-Z][A-Za-z0-9]*$')
                  metadata:
                    description: |-
                      metadata contains labels and annotations for the object. The object always has the same name and
                      namespace as the ScheduledMachine.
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
                  message: 'must not be an infrastructure provider''s API group: use
                    a bootstrap provider''s group, such as bootstrap.cluster.x-k8s.io/v1beta2'
                  rule: '!has(self.apiVersion) || !self.apiVersion.startsWith(''infrastructure.'')'
              clusterName:
                description: |-
                  clusterName is the name of the Cluster, in the same namespace, that the
                  Machine belongs to. It cannot be changed.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'must be the name of a Cluster: 1 to 63 letters, digits,
                    ''.'', ''_'' or ''-'', beginning with a letter or digit'
                  rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')
                - message: 'clusterName cannot be changed: delete this ScheduledMachine
                    and create another for the other Cluster'
                  rule: self == oldSelf
              failureDomain:
                description: |-
                  failureDomain is the failure domain, such as an availability zone, in which the Machine is created. It
                  should be one of the names in the Cluster's status.failureDomains. A change applies to the next Machine.
                  It defaults to the failure domain of the pool in templatesFrom. Without one, the infrastructure provider chooses.
                maxLength: 256
                minLength: 1
                type: string
              gracefulShutdownTimeout:
                default: 5m
                description: |-
                  gracefulShutdownTimeout is the grace period between the end of the window and the deletion of the
                  Machine. If the window reopens during this period, the Machine keeps running. The value is a duration of
                  at most 24h, such as 30s, 5m or 1h30m. Defaults to 5m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be a duration of at most 24h in hours, minutes and
                    seconds, such as 30s, 5m or 1h30m
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              holdUntilTainted:
                description: |-
                  holdUntilTainted keeps Pods off a new Node until its nodeTaints are applied. The Node registers with the
                  taint startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending:NoSchedule. When the Node is Ready, a
                  single write adds the nodeTaints and removes this startup taint. The startup taint is added to a
                  KubeadmConfig, K0sWorkerConfig, RKE2Config or KThreesConfig automatically, unless a named worker profile or
                  a file can set the Node's taints. Otherwise, add it to the bootstrap configuration yourself, but not to the
                  template of a pool. A change applies to the next Machine. Defaults to false.
                type: boolean
              infrastructureRef:
                description: infrastructureRef refers to an infrastructure template
                  that is cloned for each Machine.
                properties:
                  apiGroup:
                    description: apiGroup of the template, such as infrastructure.cluster.x-k8s.io.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be the API group of a Cluster API provider without
                        a version, such as infrastructure.cluster.x-k8s.io; built-in
                        Kubernetes kinds (apps, batch) are not allowed
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)+$')
                    - message: 'built-in Kubernetes kinds (groups that end in .k8s.io)
                        are not allowed: use the API group of a Cluster API provider,
                        such as infrastructure.cluster.x-k8s.io'
                      rule: '!self.matches(r''^(.*\.)?k8s\.io$'')'
                    - message: 'this API group contains no provider templates: use
                        the API group of a Cluster API provider, such as infrastructure.cluster.x-k8s.io'
                      rule: self != 'cluster.x-k8s.io' && self != '5spot.finos.org'
                  kind:
                    description: kind of the template, such as KubeadmConfigTemplate.
                      It must end in Template.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be a kind in CamelCase that ends in Template,
                        such as KubeadmConfigTemplate
                      rule: self.matches(r'^[A-Z][A-Za-z0-9]*Template$')
                  name:
                    description: name of the template.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of a template in this namespace:
                        lower case letters, digits, ''-'' or ''.'', beginning and
                        ending with a letter or digit'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                required:
                - apiGroup
                - kind
                - name
                type: object
                x-kubernetes-validations:
                - fieldPath: .apiGroup
                  message: 'must not be a bootstrap provider''s API group: use an
                    infrastructure provider''s group, such as infrastructure.cluster.x-k8s.io'
                  rule: '!has(self.apiGroup) || !self.apiGroup.startsWith(''bootstrap.'')'
              infrastructureSpec:
                description: |-
                  infrastructureSpec is the infrastructure object to create with each Machine.
                  It cannot be combined with infrastructureRef. Without templatesFrom, one of the two is required.
                properties:
                  apiVersion:
                    description: apiVersion of the object, such as bootstrap.cluster.x-k8s.io/v1beta2.
                    maxLength: 317
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be the API group of a Cluster API provider and
                        a version, such as bootstrap.cluster.x-k8s.io/v1beta2; built-in
                        Kubernetes kinds (v1, apps/v1) are not allowed
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)+/[a-z]([-a-z0-9]*[a-z0-9])?$')
                    - message: 'built-in Kubernetes kinds (groups that end in .k8s.io)
                        are not allowed: use the API group of a Cluster API provider,
                        such as bootstrap.cluster.x-k8s.io/v1beta2'
                      rule: '!self.matches(r''^([^/]*\.)?k8s\.io/'')'
                    - message: 'this API group contains no provider kinds: use the
                        API group of a Cluster API provider, such as bootstrap.cluster.x-k8s.io/v1beta2'
                      rule: '!self.matches(r''^(cluster\.x-k8s\.io|5spot\.finos\.org)/'')'
                  kind:
                    description: kind of the object, such as KubeadmConfig.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be a kind in CamelCase, such as KubeadmConfig
                      rule: self.matches(r'^[A-Z][A-Za-z0-9]*$')
                  metadata:
                    description: |-
                      metadata contains labels and annotations for the object. The object always has the same name and
                      namespace as the ScheduledMachine.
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
                  message: 'must not be a bootstrap provider''s API group: use an
                    infrastructure provider''s group, such as infrastructure.cluster.x-k8s.io/v1beta2'
                  rule: '!has(self.apiVersion) || !self.apiVersion.startsWith(''bootstrap.'')'
              killIfCommands:
                description: |-
                  killIfCommands lists process names that trigger an emergency reclaim. If one of them runs on the host, the
                  Machine is deleted without a grace period or a drain, and no Machine is created until you run
                  `kubectl 5spot resume`. This requires the reclaim agent of FINOS 5-Spot in the workload cluster. The agent
                  compares each entry with the kernel's process name, which has at most 15 characters. If the list is empty,
                  reclaim requests are ignored.
                items:
                  maxLength: 256
                  minLength: 1
                  type: string
                maxItems: 100
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
              killSwitch:
                default: false
                description: |-
                  killSwitch deletes the Machine immediately, without a grace period. No Machine is created until
                  killSwitch is set back to false. Defaults to false.
                type: boolean
              machineTemplate:
                description: |-
                  machineTemplate contains labels and annotations for the Machine. The labels are also set on the
                  bootstrap and infrastructure objects when they are created.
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
                    description: labels to put on the Machine. By default, only the
                      domains node.cluster.x-k8s.io, node-restriction.kubernetes.io
                      and node-role.kubernetes.io reach its Node.
                    maxProperties: 64
                    nullable: true
                    type: object
                type: object
              minReadySeconds:
                description: |-
                  minReadySeconds is how long the Machine must be Ready before Cluster API reports it as Available. A change
                  also applies to an existing Machine. Defaults to 0.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              nodeDrainTimeout:
                default: 5m
                description: |-
                  nodeDrainTimeout limits how long the Node is drained, and is copied to the Machine. It is a
                  duration of at most 24h, such as 30s, 5m or 1h30m. With 0s, the drain times out immediately. Defaults to
                  5m. If the manager drains the Node, Pods that are still stopping then also get nodeVolumeDetachTimeout.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be a duration of at most 24h in hours, minutes and
                    seconds, such as 30s, 5m or 1h30m
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              nodeTaints:
                description: |-
                  nodeTaints are the taints to apply to the Machine's Node. They are applied and kept in sync while the
                  Node is Ready. A taint is identified by its key and effect, and its value can be changed. Taints set by
                  other users or controllers are never modified.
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
                      ? "node roles are set with labels: add the role to spec.machineTemplate.labels
                      and use a different key for the taint. In a Cluster topology,
                      add the role to metadata.labels of the MachineDeployment, MachinePool
                      or control plane instead" : "this prefix is reserved (5spot.finos.org,
                      kubernetes.io and k8s.io with their subdomains, aether.io, node.cluster.x-k8s.io):
                      use a key without a prefix, or with a domain of your own, such
                      as example.com/workload"'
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
              nodeVolumeDetachTimeout:
                default: 30m
                description: |-
                  nodeVolumeDetachTimeout limits how long the deletion waits for volumes to detach after the drain, and is
                  copied to the Machine. It is a duration of at most 24h, such as 30s, 5m or 1h30m. With 0s, the wait
                  times out immediately. Defaults to 30m.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be a duration of at most 24h in hours, minutes and
                    seconds, such as 30s, 5m or 1h30m
                  rule: self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              priority:
                default: 50
                description: |-
                  priority determines the order in which ScheduledMachines are processed when several are due at the same
                  time. Higher values are processed first. Defaults to 50.
                format: int32
                maximum: 255
                minimum: 0
                type: integer
              readinessGates:
                description: |-
                  readinessGates lists additional conditions of the Machine that must be healthy for the Machine to be Ready.
                  Another controller must set these conditions. A change also applies to an existing Machine.
                items:
                  description: MachineReadinessGate names a condition that Cluster
                    API includes in the Ready condition of the Machine.
                  properties:
                    conditionType:
                      description: |-
                        conditionType is the type of a condition of the Machine. The Machine is not Ready while the condition is
                        missing.
                      maxLength: 316
                      minLength: 1
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                      type: string
                    polarity:
                      description: |-
                        polarity is Positive if the condition is healthy when True, and Negative if it is healthy when False.
                        Defaults to Positive.
                      enum:
                      - Positive
                      - Negative
                      type: string
                  required:
                  - conditionType
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - conditionType
                x-kubernetes-list-type: map
              schedule:
                description: schedule defines when the Machine exists.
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
                            of that day.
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
                            and times are in the time zone of the SharedSchedule that lists them. If false or omitted, they are in the
                            time zone of the importing schedule. It has no effect in ref, which always uses the SharedSchedule's time zone.
                            Business days and onDayOff: Skip always use the dates as written.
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
                          and times are in the time zone of the SharedSchedule that lists them. If false or omitted, they are in the
                          time zone of the importing schedule. It has no effect in ref, which always uses the SharedSchedule's time zone.
                          Business days and onDayOff: Skip always use the dates as written.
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
                      a hibernated pool wakes, and other pools keep their replicas. With Stop, they shut down as at the end of a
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
                            window closes on the following day.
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
              shutdownNotice:
                description: |-
                  shutdownNotice keeps long jobs off a Node that is about to be removed. Each entry is a duration of at most
                  24h, such as 2h. That long before the grace period ends, the Node gets a taint such as
                  status-taint.cluster-autoscaler.kubernetes.io/5spot-closes-within-2h:NoSchedule, which shorter jobs can
                  tolerate. By default, there is no notice.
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
                  shutdownWhenIdle ends the grace period early, as soon as no workload Pods are running on the Node. If
                  the Node does not become idle, the Machine is deleted when gracefulShutdownTimeout expires. When the
                  window closes, the Node gets the taint 5spot.finos.org/closing:NoSchedule, which keeps new Pods off it.
                  Defaults to false.
                type: boolean
              startEarly:
                description: |-
                  startEarly creates the Machine this long before its window opens, so that it is Ready in time. The value
                  is either auto or a duration of at most 24h, such as 10m. With auto, the lead time is based on how long
                  recent Machines took to become Ready, and is at most one hour. By default, the Machine is created when
                  the window opens.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: must be auto, or a duration of at most 24h in hours, minutes
                    and seconds, such as 10m
                  rule: self == 'auto' || self.matches(r'^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$')
                    && self != '' && duration(self) <= duration('24h')
              templatesFrom:
                description: |-
                  templatesFrom names a pool of the same Cluster. The pool supplies the bootstrap template, the infrastructure
                  template, the version and the failure domain, except those that this spec sets. A change of the pool applies to
                  the next Machine. The Machine does not belong to the pool, and gets its labels and taints only with labelsAndTaints.
                properties:
                  labelsAndTaints:
                    description: |-
                      labelsAndTaints gives the Node the taints of the pool's Nodes, and the labels of the pool's Machine template that
                      Cluster API copies to Nodes by default. The values in nodeTaints and machineTemplate.labels take precedence.
                      Labels that would make the pool's selector match the Machine are left out, and so are the pool's shutdown taints.
                      A change of this field or of the pool's Machine template applies to the next Machine. A change of nodeTaints in
                      the pool's ScheduledPools or ClusterClass variable applies at once, so a new NoExecute taint evicts running Pods.
                      Defaults to false.
                    type: boolean
                  machineDeployment:
                    description: |-
                      machineDeployment is either the name of a MachineDeployment or its name in the Cluster's topology. It can have 0
                      replicas.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - machineDeployment
                type: object
              version:
                description: |-
                  version is the Kubernetes version of the Machine, such as v1.36.4. A change applies to the next Machine.
                  It defaults to the version of the pool in templatesFrom. Without one, it defaults to the control plane's version,
                  unless bootstrapSpec.spec has its own version field. If the machine image contains the kubelet, the version must
                  match that image.
                maxLength: 256
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: must be a Kubernetes version, such as v1.36.4
                  rule: self.matches(r'^v?(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(-[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$')
              versionSkewPolicy:
                description: |-
                  versionSkewPolicy specifies what happens if a Machine is due while the control plane does not support its
                  version, or while the Cluster is being upgraded. Warn reports the problem and creates the Machine.
                  Wait creates no Machine until the problem is resolved, as a MachineSet does. Defaults to Warn.
                enum:
                - Warn
                - Wait
                type: string
            required:
            - clusterName
            - schedule
            type: object
            x-kubernetes-validations:
            - fieldPath: .bootstrapSpec
              message: set exactly one of bootstrapSpec and bootstrapRef, or set templatesFrom
                instead
              rule: has(self.bootstrapSpec) != has(self.bootstrapRef) || has(self.templatesFrom)
                && !has(self.bootstrapRef)
            - fieldPath: .infrastructureSpec
              message: set exactly one of infrastructureSpec and infrastructureRef,
                or set templatesFrom instead
              rule: has(self.infrastructureSpec) != has(self.infrastructureRef) ||
                has(self.templatesFrom) && !has(self.infrastructureRef)
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the ScheduledMachine.
            properties:
              appliedNodeTaints:
                description: |-
                  appliedNodeTaints lists the taints that this provider has applied to the Node. It mirrors the Node's
                  5spot.finos.org/applied-taints annotation, in the order of spec.nodeTaints.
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
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
              bootstrapRef:
                description: bootstrapRef refers to the bootstrap object while it
                  exists.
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
                  clusterRef refers to the Cluster in spec.clusterName, and is set once the controller has found it. If
                  that Cluster is later deleted, the ScheduledMachine is deleted too.
                properties:
                  name:
                    description: name of the Cluster.
                    maxLength: 253
                    minLength: 1
                    type: string
                  scheduledMachineUID:
                    description: |-
                      scheduledMachineUID is the UID of the ScheduledMachine at the time its Cluster was found. A
                      ScheduledMachine restored from a backup has a different UID, so it waits for a missing Cluster instead
                      of being deleted.
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - name
                - scheduledMachineUID
                type: object
              conditions:
                description: |-
                  conditions describe the state in detail. The condition types are Ready, Stalled, ScheduleActive,
                  ScheduleValid, ObjectsValid, MachineReady, MachineUpToDate, NodeTainted, NodeHeld, NodeCordoned,
                  NodeGated, NodeLeftBehind, IdleCheckFailed, DrainBlocked, ReclaimArmed, ExceptionsCurrent, TaintOwnershipConflict and Paused.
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
              inSchedule:
                description: inSchedule reports whether the schedule is active now.
                type: boolean
              infrastructureRef:
                description: infrastructureRef refers to the infrastructure object
                  while it exists.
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
              lastFailedWindow:
                description: |-
                  lastFailedWindow has the time and the cause of the latest window that ended without a usable Node, or whose
                  drain timed out. It is set before the end of the window if a Machine has already failed. It is removed when a Node is
                  usable again, when a reclaimed host is resumed, or when a user sets killSwitch or disables the schedule.
                properties:
                  message:
                    description: message describes the last cause. It includes the
                      provider's error, if there was one.
                    maxLength: 1024
                    type: string
                  reason:
                    description: reason names the last cause, such as NoNodeYet, NodeNotReady,
                      DrainTimedOut or Reclaimed.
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
              lastNodeName:
                description: |-
                  lastNodeName is the name of the previous Machine's Node, or of its host if Cluster API found no Node. It
                  identifies a host that registers again under its own name, without a providerID.
                maxLength: 256
                type: string
              lastProviderID:
                description: |-
                  lastProviderID is the providerID of the previous Machine. It identifies a host that registers again after its
                  Machine was deleted.
                maxLength: 512
                type: string
              lastScheduledTime:
                description: lastScheduledTime is the creation time of the most recent
                  Machine.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              lastStarts:
                description: |-
                  lastStarts records when each of the last five Machines was created and when it became Ready, oldest
                  first. Entries are added while spec.startEarly is auto, to estimate how long the next Machine will take
                  to start.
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
              machineRef:
                description: machineRef refers to the Machine while it exists.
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
                description: nextActivation is the next time at which the schedule
                  becomes active.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              nextChange:
                description: nextChange is the earlier of nextActivation and nextCleanup.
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
                description: nextSize is the number of Machines from nextChange on,
                  "0" or "1". It is absent if the schedule is not in effect.
                maxLength: 32
                type: string
              nextSizeTime:
                description: |-
                  nextSizeTime is the time at which nextSize applies. A grace period starts then. Unlike nextChange, it is absent if
                  the schedule is not in effect, for example while killSwitch is set.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              nodeRef:
                description: nodeRef refers to the Machine's Node once it has registered.
                properties:
                  apiVersion:
                    description: apiVersion of the Node. It is always v1.
                    maxLength: 317
                    minLength: 1
                    type: string
                  kind:
                    description: kind of the referenced object. It is always Node.
                    maxLength: 63
                    minLength: 1
                    type: string
                  name:
                    description: name of the Node.
                    maxLength: 253
                    minLength: 1
                    type: string
                  uid:
                    description: uid of the Node. It distinguishes the Node from an
                      earlier or later Node with the same name.
                    maxLength: 64
                    type: string
                required:
                - apiVersion
                - kind
                - name
                type: object
              nodeUsableTime:
                description: |-
                  nodeUsableTime is the time at which the Node of the latest Machine first accepted Pods. It is set only
                  with startEarly: auto, and is added to lastStarts when the window opens.
                format: date-time
                maxItems: 0
                minItems: 1
                pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              nodeWork:
                description: |-
                  nodeWork reports the Pods that delay shutdown when shutdownWhenIdle is true. It is absent until the Pods
                  on the Node have been counted.
                properties:
                  example:
                    description: example is one of the Pods that delay the shutdown,
                      as namespace/name.
                    maxLength: 317
                    type: string
                  pods:
                    description: |-
                      pods is the number of Pods that delay the shutdown. The Machine is deleted when this number reaches
                      zero.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  shutdownSince:
                    description: |-
                      shutdownSince is the time at which the Machine's shutdown began. It ties the Pod count to that shutdown,
                      so that a later shutdown does not use a stale count.
                    format: date-time
                    maxItems: 0
                    minItems: 1
                    pattern: ^[0-9-]{10}T[0-9:]{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                required:
                - pods
                - shutdownSince
                type: object
              observedGeneration:
                description: |-
                  observedGeneration is the generation of the spec that this status describes. It is -1 until the
                  controller has reconciled the object.
                format: int64
                minimum: -1
                type: integer
              outcome:
                description: |-
                  outcome reports how long the scheduled Node has been missing, and how long an unwanted host has existed.
                  It is absent if no Node is scheduled and no host is due for deletion.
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
              phase:
                description: phase summarizes the lifecycle state of the ScheduledMachine.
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
                description: providerID is the ID that the infrastructure provider
                  assigned to the Machine.
                maxLength: 512
                type: string
              verdict:
                description: verdict is the most important fact about the ScheduledMachine.
                properties:
                  basis:
                    description: |-
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                      manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
                  gracefulShutdownTimeout is the grace period between the end of the window and the scale-down. If the
                  window reopens during this period, the Machines keep running. The value is a duration of at most 24h,
                  such as 30s, 5m or 1h30m. Defaults to 0s.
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
                  nodeDrainTimeout limits how long Cluster API drains the Node of a Machine that the schedule removes. It
                  applies to the Machines of a rollout or a remediation only if the schedule scales their pool to 0. The value
                  is a duration of at most 24h, such as 10m. With 0s or no value, the drain never times out. The field is
                  required if outside is 0, unless machinePool is set.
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
                            of that day.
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
                            and times are in the time zone of the SharedSchedule that lists them. If false or omitted, they are in the
                            time zone of the importing schedule. It has no effect in ref, which always uses the SharedSchedule's time zone.
                            Business days and onDayOff: Skip always use the dates as written.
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
                          and times are in the time zone of the SharedSchedule that lists them. If false or omitted, they are in the
                          time zone of the importing schedule. It has no effect in ref, which always uses the SharedSchedule's time zone.
                          Business days and onDayOff: Skip always use the dates as written.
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
                      a hibernated pool wakes, and other pools keep their replicas. With Stop, they shut down as at the end of a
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
                            window closes on the following day.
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
                            basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                            manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
                            basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                            manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                      manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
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
  name: sharedschedules.5spot.finos.org
spec:
  group: 5spot.finos.org
  names:
    categories:
    - cluster-api
    kind: SharedSchedule
    listKind: SharedScheduleList
    plural: sharedschedules
    singular: sharedschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.verdict.severity
      name: Severity
      type: string
    - jsonPath: .status.verdict.reason
      name: Verdict
      type: string
    - jsonPath: .status.active
      name: Active
      type: boolean
    - jsonPath: .status.users
      name: Users
      type: integer
    - jsonPath: .status.coversUntil
      name: Covers Until
      type: string
    - jsonPath: .status.nextTransitionTime
      name: Next Change
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.timezone
      name: Time Zone
      priority: 1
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
          SharedSchedule is a schedule that many ScheduledMachines can use. A ScheduledMachine uses the whole
          schedule with schedule.ref, or imports only its exceptions, such as holidays, with
          schedule.exceptionsFrom.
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
            description: |-
              spec is the schedule. It has the same fields as the schedule of a ScheduledMachine, except that ref is
              not allowed.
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
                    ? "contains a typographic dash: use an ASCII hyphen, as in 2026-12-24"
                    : "must be a valid date as YYYY-MM-DD, such as 2026-12-24"'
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
                      ? "contains a typographic dash: use an ASCII hyphen, as in mon-fri"
                      : self.contains(''#'') ? "days have no cron syntax: use repeat.nthOfMonth,
                      such as repeat: {days: [sun], nthOfMonth: [3]} for the third
                      Sunday of each month" : "must be weekdays in lower case (mon,
                      tue, wed, thu, fri, sat, sun), ranges such as mon-fri, or comma-separated
                      lists such as mon-wed,fri"'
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
                        of that day.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a time of day as HH:MM, from 00:00 to 23:59;
                          omit 'end' to include the rest of the day
                        rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                    from:
                      description: from is the first day of the exception (inclusive),
                        as YYYY-MM-DD. It is required unless repeat is set.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                          ? "contains a typographic dash: use an ASCII hyphen, as
                          in 2026-12-24" : "must be a valid date as YYYY-MM-DD, such
                          as 2026-12-24"'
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
                            - message: must be 1 to 31, or -1 to -31 to count from
                                the end of the month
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
                        daysOfMonth:
                          description: |-
                            daysOfMonth lists days of the month, from 1 to 31. Negative numbers count from the end, so -1 is the last
                            day. A month that has no such day is skipped.
                          items:
                            format: int32
                            type: integer
                            x-kubernetes-validations:
                            - message: must be 1 to 31, or -1 to -31 to count from
                                the end of the month
                              rule: self != 0 && self >= -31 && self <= 31
                          maxItems: 31
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        everyWeeks:
                          description: everyWeeks selects every nth week, so 2 means
                            every other week. It requires days and startingOn.
                          format: int32
                          maximum: 104
                          minimum: 1
                          type: integer
                        months:
                          description: months lists months of the year, one per item,
                            such as [jun, jul, aug]. Ranges are not allowed. Defaults
                            to every month.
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
                            - message: must be 1 to 5, or -1 to -5 to count from the
                                end of the month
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
                      - message: set at least one of days, months, daysOfMonth and
                          businessDaysOfMonth
                        rule: has(self.days) || has(self.months) || has(self.daysOfMonth)
                          || has(self.businessDaysOfMonth)
                      - message: set at most one of daysOfMonth, nthOfMonth, businessDaysOfMonth
                          and everyWeeks
                        rule: '[has(self.daysOfMonth), has(self.nthOfMonth), has(self.businessDaysOfMonth),
                          has(self.everyWeeks)].filter(isSet, isSet).size() <= 1'
                      - fieldPath: .days
                        message: 'days is required with nthOfMonth or everyWeeks:
                          list the weekdays, such as tue'
                        rule: has(self.days) || (!has(self.nthOfMonth) && !has(self.everyWeeks))
                      - fieldPath: .startingOn
                        message: set everyWeeks and startingOn together
                        rule: has(self.everyWeeks) == has(self.startingOn)
                      - message: 'no date matches this rule, because the months are
                          too short: use -1 in daysOfMonth for the last day'
                        rule: '!has(self.months) || !has(self.daysOfMonth) || self.months.exists(m,
                          !(m in [''feb'', ''apr'', ''jun'', ''sep'', ''nov''])) ||
                          self.daysOfMonth.exists(d, d >= -29 && d <= 29) || (self.months.exists(m,
                          m != ''feb'') && self.daysOfMonth.exists(d, d == 30 || d
                          == -30))'
                    start:
                      description: |-
                        start is the time on the first day at which the exception begins (inclusive), as HH:MM. Defaults to the
                        beginning of that day.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a time of day as HH:MM, from 00:00 to 23:59
                        rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                    to:
                      description: |-
                        to is the last day of the exception (inclusive), as YYYY-MM-DD. Defaults to from. With repeat, the default is
                        to repeat indefinitely.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                          ? "contains a typographic dash: use an ASCII hyphen, as
                          in 2026-12-24" : "must be a valid date as YYYY-MM-DD, such
                          as 2026-12-24"'
                        rule: self.matches(r'^[0-9]{4}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))$')
                          || self.matches(r'^([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)-02-29$')
                  required:
                  - active
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .from
                    message: set 'from' to the first day of the exception, or set
                      repeat
                    reason: FieldValueRequired
                    rule: has(self.from) || has(self.repeat)
                  - fieldPath: .end
                    message: 'the exception ends before it begins: omit ''end'' to
                      include the rest of the day, or set ''to'' to a later date'
                    rule: 'has(self.to) || has(self.repeat) || !has(self.end) || self.end
                      > (has(self.start) ? self.start : ''00:00'')'
                  - fieldPath: .end
                    message: 'the exception ends before it begins: omit ''end'' to
                      include the rest of the day, or set ''to'' to a later date'
                    rule: '!has(self.end) || !has(self.from) || !has(self.to) || self.from
                      != self.to || self.end > (has(self.start) ? self.start : ''00:00'')
                      || has(self.repeat)'
                  - fieldPath: .to
                    message: '''to'' must not be before ''from'': use the same date
                      or a later one'
                    rule: '!has(self.from) || !has(self.to) || size(self.from) !=
                      10 || size(self.to) != 10 || self.from <= self.to'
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
                        and times are in the time zone of the SharedSchedule that lists them. If false or omitted, they are in the
                        time zone of the importing schedule. It has no effect in ref, which always uses the SharedSchedule's time zone.
                        Business days and onDayOff: Skip always use the dates as written.
                      type: boolean
                    name:
                      description: name of the SharedSchedule.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be the name of a SharedSchedule: lower case
                          letters, digits, ''-'' or ''.'', beginning and ending with
                          a letter or digit'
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
                          digits or ''-'', beginning and ending with a letter or digit'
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
                      ? "contains a typographic dash: use an ASCII hyphen, as in 9-17"
                      : "must be hours from 0 to 23, ranges such as 9-17 (both ends
                      included), or comma-separated lists such as 0-9,18-23"'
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
                      and times are in the time zone of the SharedSchedule that lists them. If false or omitted, they are in the
                      time zone of the importing schedule. It has no effect in ref, which always uses the SharedSchedule's time zone.
                      Business days and onDayOff: Skip always use the dates as written.
                    type: boolean
                  name:
                    description: name of the SharedSchedule.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of a SharedSchedule: lower case letters,
                        digits, ''-'' or ''.'', beginning and ending with a letter
                        or digit'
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
                        digits or ''-'', beginning and ending with a letter or digit'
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
                - message: 'this time zone name depends on the host: use an IANA time
                    zone, such as UTC or Europe/Berlin'
                  rule: '!self.matches(r''^(Local|localtime|posixrules|(posix|right)/.*)$'')'
              whenDisabled:
                description: |-
                  whenDisabled determines what happens while enabled is false. With Keep, an existing Machine keeps running,
                  a hibernated pool wakes, and other pools keep their replicas. With Stop, they shut down as at the end of a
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
                  description: Window is a time range, in the schedule's time zone,
                    that repeats on days of the week or on recurring dates.
                  properties:
                    days:
                      description: days lists the days on which the window starts,
                        in the same format as daysOfWeek. Set either days or repeat.
                      items:
                        maxLength: 128
                        type: string
                        x-kubernetes-validations:
                        - messageExpression: 'self.matches(r''[\x{2010}-\x{2014}\x{2212}]'')
                            ? "contains a typographic dash: use an ASCII hyphen, as
                            in mon-fri" : self.contains(''#'') ? "days have no cron
                            syntax: use repeat.nthOfMonth, such as repeat: {days:
                            [sun], nthOfMonth: [3]} for the third Sunday of each month"
                            : "must be weekdays in lower case (mon, tue, wed, thu,
                            fri, sat, sun), ranges such as mon-fri, or comma-separated
                            lists such as mon-wed,fri"'
                          rule: self.matches(r'^(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?(,(mon|tue|wed|thu|fri|sat|sun)(-(mon|tue|wed|thu|fri|sat|sun))?)*$')
                      maxItems: 7
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    end:
                      description: |-
                        end is the time at which the window closes (exclusive), as HH:MM. If end is not later than start, the
                        window closes on the following day.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a time of day as HH:MM, from 00:00 to 23:59;
                          midnight is 00:00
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
                            - message: must be 1 to 31, or -1 to -31 to count from
                                the end of the month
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
                        daysOfMonth:
                          description: |-
                            daysOfMonth lists days of the month, from 1 to 31. Negative numbers count from the end, so -1 is the last
                            day. A month that has no such day is skipped.
                          items:
                            format: int32
                            type: integer
                            x-kubernetes-validations:
                            - message: must be 1 to 31, or -1 to -31 to count from
                                the end of the month
                              rule: self != 0 && self >= -31 && self <= 31
                          maxItems: 31
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        everyWeeks:
                          description: everyWeeks selects every nth week, so 2 means
                            every other week. It requires days and startingOn.
                          format: int32
                          maximum: 104
                          minimum: 1
                          type: integer
                        months:
                          description: months lists months of the year, one per item,
                            such as [jun, jul, aug]. Ranges are not allowed. Defaults
                            to every month.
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
                            - message: must be 1 to 5, or -1 to -5 to count from the
                                end of the month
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
                      - message: set at least one of days, months, daysOfMonth and
                          businessDaysOfMonth
                        rule: has(self.days) || has(self.months) || has(self.daysOfMonth)
                          || has(self.businessDaysOfMonth)
                      - message: set at most one of daysOfMonth, nthOfMonth, businessDaysOfMonth
                          and everyWeeks
                        rule: '[has(self.daysOfMonth), has(self.nthOfMonth), has(self.businessDaysOfMonth),
                          has(self.everyWeeks)].filter(isSet, isSet).size() <= 1'
                      - fieldPath: .days
                        message: 'days is required with nthOfMonth or everyWeeks:
                          list the weekdays, such as tue'
                        rule: has(self.days) || (!has(self.nthOfMonth) && !has(self.everyWeeks))
                      - fieldPath: .startingOn
                        message: set everyWeeks and startingOn together
                        rule: has(self.everyWeeks) == has(self.startingOn)
                      - message: 'no date matches this rule, because the months are
                          too short: use -1 in daysOfMonth for the last day'
                        rule: '!has(self.months) || !has(self.daysOfMonth) || self.months.exists(m,
                          !(m in [''feb'', ''apr'', ''jun'', ''sep'', ''nov''])) ||
                          self.daysOfMonth.exists(d, d >= -29 && d <= 29) || (self.months.exists(m,
                          m != ''feb'') && self.daysOfMonth.exists(d, d == 30 || d
                          == -30))'
                    start:
                      description: start is the time at which the window opens (inclusive),
                        as HH:MM.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a time of day as HH:MM, from 00:00 to 23:59;
                          midnight is 00:00
                        rule: self.matches(r'^([01][0-9]|2[0-3]):[0-5][0-9]$')
                  required:
                  - end
                  - start
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .days
                    message: list the days on which the window starts, such as mon-fri,
                      or set repeat
                    reason: FieldValueRequired
                    rule: has(self.days) || has(self.repeat)
                  - fieldPath: .days
                    message: 'days cannot be combined with repeat: move the days to
                      repeat.days'
                    rule: '!has(self.repeat) || !has(self.days)'
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
            type: object
            x-kubernetes-validations:
            - fieldPath: .ref
              message: 'a SharedSchedule cannot use ref: set daysOfWeek with hoursOfDay,
                or windows; to import the exceptions of another SharedSchedule, use
                exceptionsFrom'
              rule: '!has(self.ref)'
            - fieldPath: .hoursOfDay
              message: 'hoursOfDay is required when daysOfWeek is set: use 0-23 for
                the whole day'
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
                or windows, or exceptions, or ref; or set onDemand to true to run
                only when started'
              rule: (has(self.enabled) && !self.enabled) || has(self.ref) || (has(self.daysOfWeek)
                && size(self.daysOfWeek) > 0) || (has(self.hoursOfDay) && size(self.hoursOfDay)
                > 0) || (has(self.windows) && size(self.windows) > 0) || (has(self.exceptions)
                && size(self.exceptions) > 0) || (has(self.exceptionsFrom) && size(self.exceptionsFrom)
                > 0) || (has(self.onDemand) && self.onDemand)
            - fieldPath: .onDemand
              message: 'onDemand cannot be combined with daysOfWeek, windows or ref:
                remove either onDemand or those fields'
              rule: '!has(self.onDemand) || !self.onDemand || (!has(self.ref) && (!has(self.daysOfWeek)
                || size(self.daysOfWeek) == 0) && (!has(self.windows) || size(self.windows)
                == 0))'
            - fieldPath: .ref
              message: 'ref cannot be combined with daysOfWeek, hoursOfDay or windows:
                remove either ref or those fields'
              rule: '!has(self.ref) || ((!has(self.daysOfWeek) || size(self.daysOfWeek)
                == 0) && (!has(self.hoursOfDay) || size(self.hoursOfDay) == 0) &&
                (!has(self.windows) || size(self.windows) == 0))'
            - fieldPath: .timezone
              message: 'the time zone comes from the SharedSchedule in ref: remove
                the timezone field'
              rule: '!has(self.ref) || !has(self.timezone) || self.timezone == ''UTC'''
          status:
            default:
              observedGeneration: -1
            description: status reports the current state of the schedule.
            properties:
              active:
                description: |-
                  active reports whether the schedule is active now. It is absent if the schedule is not evaluated, for
                  example because it is disabled or invalid.
                type: boolean
              conditions:
                description: |-
                  conditions contains Ready and Stalled. Ready is False if the spec is invalid (reason InvalidSpec) or
                  refers to a SharedSchedule that does not exist (reason ScheduleNotFound). Otherwise Ready is True, and
                  its reason explains why the schedule is active or inactive, such as InWindow or OutOfWindow. Stalled is
                  True if the problem reported by Ready needs user action. A list of exceptions also has ExceptionsCurrent.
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
              coversUntil:
                description: |-
                  coversUntil is the last day that the exceptions cover, as YYYY-MM-DD. It is spec.coversUntil or its default,
                  and is absent if there is neither.
                maxLength: 32
                type: string
              nextActivation:
                description: nextActivation is the next time at which the schedule
                  becomes active.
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
              nextTransitionTime:
                description: nextTransitionTime is the earlier of nextActivation and
                  nextCleanup.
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
              users:
                description: |-
                  users is the number of ScheduledMachines, ScheduledPools and other SharedSchedules that name this
                  SharedSchedule in ref or exceptionsFrom.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              verdict:
                description: verdict is the most important fact about the SharedSchedule.
                properties:
                  basis:
                    description: |-
                      basis is a checksum of the conditions, and is set only in status.verdict. If it does not match them, an earlier
                      manager has updated the status since, and all verdicts of the object are outdated. It is the 32-bit FNV-1a hash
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
