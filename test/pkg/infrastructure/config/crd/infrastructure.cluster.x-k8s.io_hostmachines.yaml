---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  labels:
    cluster.x-k8s.io/provider: infrastructure-host
    cluster.x-k8s.io/v1beta2: v1beta2
    clusterctl.cluster.x-k8s.io: ""
  name: hostmachines.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: HostMachine
    listKind: HostMachineList
    plural: hostmachines
    singular: hostmachine
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.labels['cluster\.x-k8s\.io/cluster-name']
      name: Cluster
      type: string
    - jsonPath: .spec.providerID
      name: ProviderID
      type: string
    - jsonPath: .status.initialization.provisioned
      name: Provisioned
      type: boolean
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Ready
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta2
    schema:
      openAPIV3Schema:
        description: HostMachine is the infrastructure of a Machine.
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
            description: HostMachineSpec is the desired state of a HostMachine.
            properties:
              backend:
                description: backend selects the backend that runs the machine. It
                  defaults to the provider's only backend, or to simulated if there
                  are several.
                enum:
                - simulated
                - kubelet
                type: string
              providerID:
                description: providerID is host://NAMESPACE/NAME of the HostMachine.
                  It is set when the machine is created, and equals the Node's provider
                  ID.
                maxLength: 512
                minLength: 1
                type: string
              reboots:
                description: reboots counts the requested reboots. Raise it to reboot
                  a running machine of the kubelet backend.
                format: int32
                minimum: 1
                type: integer
              simulated:
                description: simulated holds the settings for the simulated backend.
                minProperties: 1
                properties:
                  deletionError:
                    description: deletionError keeps the host and the finalizer while
                      it is set. Only the condition InstanceReady reports it.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  heartbeatInterval:
                    description: heartbeatInterval is the time between two heartbeats
                      of the Node. It defaults to 10s.
                    pattern: ^0$|^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  joinAfter:
                    description: joinAfter is the time from provisioning until the
                      Node is registered, such as 500ms. It defaults to 0.
                    pattern: ^0$|^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  nodeName:
                    description: nodeName is the name of the Node. It defaults to
                      the HostMachine's name.
                    maxLength: 253
                    minLength: 1
                    type: string
                  readyAfter:
                    description: readyAfter is the time from the Node's registration
                      until it is Ready. It defaults to 0.
                    pattern: ^0$|^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  registersWhileStopping:
                    description: |-
                      registersWhileStopping makes a host that is deleted before it has joined register its Node without a provider ID
                      at the last moment. Cluster API cannot delete that Node.
                    type: boolean
                  startError:
                    description: startError keeps the host from being created while
                      it is set. Only the condition InstanceReady reports it.
                    maxLength: 4096
                    minLength: 1
                    type: string
                  survives:
                    description: |-
                      survives keeps the host running after the HostMachine is deleted. The host registers its Node again, until
                      another HostMachine of the same name takes it over.
                    enum:
                    - WithProviderID
                    - WithoutProviderID
                    type: string
                type: object
            type: object
            x-kubernetes-validations:
            - fieldPath: .simulated
              message: 'simulated: only for backend simulated'
              rule: '!has(self.simulated) || !has(self.backend) || self.backend ==
                ''simulated'''
          status:
            description: HostMachineStatus is the observed state of a HostMachine.
            properties:
              addresses:
                description: addresses are the network addresses of the machine.
                items:
                  description: MachineAddress contains information for the node's
                    address.
                  properties:
                    address:
                      description: address is the machine address.
                      maxLength: 256
                      minLength: 1
                      type: string
                    type:
                      description: type is the machine address type, one of Hostname,
                        ExternalIP, InternalIP, ExternalDNS or InternalDNS.
                      enum:
                      - Hostname
                      - ExternalIP
                      - InternalIP
                      - ExternalDNS
                      - InternalDNS
                      type: string
                  required:
                  - address
                  - type
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: conditions are Ready, Paused and, during a fault, InstanceReady.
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
              initialization:
                description: initialization reports the progress of the initial provisioning.
                minProperties: 1
                properties:
                  provisioned:
                    description: provisioned is true once the machine has been created.
                      Its Node joins later.
                    type: boolean
                type: object
              startTime:
                description: startTime is when the machine was created. joinAfter
                  counts from this time.
                format: date-time
                type: string
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
