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
                      maxClosed limits how many Nodes the guard taints when agents fail. The other Nodes keep accepting
                      Pods, which cannot start or run without Aether. The value is a number of Nodes or a percentage,
                      which is rounded up. Defaults to 100%. New and rebooted Nodes are tainted regardless of the limit,
                      but count toward it.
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
                  became Ready, and an agent set up the network of a test Pod. A guard that no Node accepts is not waited
                  for. After 10 minutes, the rollout counts as successful even if one Node, or up to 10% of the Nodes,
                  has no Ready agent. The AetherAddon's rollout moves on when this field equals metadata.generation, so
                  a Node that fails later does not block other Clusters.
                format: int64
                minimum: 1
                type: integer
              verdict:
                description: verdict is the most important fact about the AetherInstallation.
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
        x-kubernetes-validations:
        - fieldPath: .spec.clusterName
          message: metadata.name must equal spec.clusterName
          rule: self.metadata.name == self.spec.clusterName
    served: true
    storage: true
    subresources:
      status: {}
