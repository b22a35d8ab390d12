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
  name: hostmachinetemplates.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    categories:
    - cluster-api
    kind: HostMachineTemplate
    listKind: HostMachineTemplateList
    plural: hostmachinetemplates
    singular: hostmachinetemplate
  scope: Namespaced
  versions:
  - name: v1beta2
    schema:
      openAPIV3Schema:
        description: HostMachineTemplate is a template for the HostMachines of a set
          of Machines.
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
            description: HostMachineTemplateSpec is the desired state of a HostMachineTemplate.
            properties:
              template:
                description: HostMachineTemplateResource describes the HostMachines
                  that are created from a template.
                properties:
                  metadata:
                    description: |-
                      ObjectMeta is metadata that all persisted resources must have, which includes all objects
                      users must create. This is a copy of customizable fields from metav1.ObjectMeta.

                      ObjectMeta is embedded in `Machine.Spec`, `MachineDeployment.Template` and `MachineSet.Template`,
                      which are not top-level Kubernetes objects. Given that metav1.ObjectMeta has lots of special cases
                      and read-only fields which end up in the generated CRD validation, having it as a subset simplifies
                      the API and some issues that can impact user experience.

                      During the [upgrade to controller-tools@v2](https://github.com/kubernetes-sigs/cluster-api/pull/1054)
                      for v1alpha2, we noticed a failure would occur running Cluster API test suite against the new CRDs,
                      specifically `spec.metadata.creationTimestamp in body must be of type string: "null"`.
                      The investigation showed that `controller-tools@v2` behaves differently than its previous version
                      when handling types from [metav1](k8s.io/apimachinery/pkg/apis/meta/v1) package.

                      In more details, we found that embedded (non-top level) types that embedded `metav1.ObjectMeta`
                      had validation properties, including for `creationTimestamp` (metav1.Time).
                      The `metav1.Time` type specifies a custom json marshaller that, when IsZero() is true, returns `null`
                      which breaks validation because the field isn't marked as nullable.

                      In future versions, controller-tools@v2 might allow overriding the type and validation for embedded
                      types. When that happens, this hack should be revisited.
                    minProperties: 1
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: |-
                          annotations is an unstructured key value map stored with a resource that may be
                          set by external tools to store and retrieve arbitrary metadata. They are not
                          queryable and should be preserved when modifying objects.
                          More info: http://kubernetes.io/docs/user-guide/annotations
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: |-
                          labels is a map of string keys and values that can be used to organize and categorize
                          (scope and select) objects. May match selectors of replication controllers
                          and services.
                          More info: http://kubernetes.io/docs/user-guide/labels
                        type: object
                    type: object
                  spec:
                    description: HostMachineSpec is the desired state of a HostMachine.
                    properties:
                      backend:
                        description: backend selects the backend that runs the machine.
                          It defaults to the provider's only backend, or to simulated
                          if there are several.
                        enum:
                        - simulated
                        - kubelet
                        type: string
                      providerID:
                        description: providerID is host://NAMESPACE/NAME of the HostMachine.
                          It is set when the machine is created, and equals the Node's
                          provider ID.
                        maxLength: 512
                        minLength: 1
                        type: string
                      reboots:
                        description: reboots counts the requested reboots. Raise it
                          to reboot a running machine of the kubelet backend.
                        format: int32
                        minimum: 1
                        type: integer
                      simulated:
                        description: simulated holds the settings for the simulated
                          backend.
                        minProperties: 1
                        properties:
                          deletionError:
                            description: deletionError keeps the host and the finalizer
                              while it is set. Only the condition InstanceReady reports
                              it.
                            maxLength: 4096
                            minLength: 1
                            type: string
                          heartbeatInterval:
                            description: heartbeatInterval is the time between two
                              heartbeats of the Node. It defaults to 10s.
                            pattern: ^0$|^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                            type: string
                          joinAfter:
                            description: joinAfter is the time from provisioning until
                              the Node is registered, such as 500ms. It defaults to
                              0.
                            pattern: ^0$|^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                            type: string
                          nodeName:
                            description: nodeName is the name of the Node. It defaults
                              to the HostMachine's name.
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
                            description: startError keeps the host from being created
                              while it is set. Only the condition InstanceReady reports
                              it.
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
                      rule: '!has(self.simulated) || !has(self.backend) || self.backend
                        == ''simulated'''
                type: object
            required:
            - template
            type: object
        type: object
    served: true
    storage: true
