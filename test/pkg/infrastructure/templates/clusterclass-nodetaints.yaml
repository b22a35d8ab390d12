# A ClusterClass of the host provider. It declares the variables inline, so it needs neither
# Cluster API's RuntimeSDK feature gate nor this provider's RuntimeExtension feature gate.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: nodetaints
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: HostClusterTemplate
      name: nodetaints
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: HostControlPlaneTemplate
      name: nodetaints
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: HostConfigTemplate
          name: nodetaints
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: HostMachineTemplate
          name: nodetaints
  variables:
  # Start of nodeTaints, which make generate derives from the ScheduledMachine API.
  - name: nodeTaints
    required: false
    schema:
      openAPIV3Schema:
        description: nodeTaints lists the taints to maintain on the pool's Nodes once
          they are Ready. A taint is identified by its key and effect, and its value
          can be changed. Taints set by other users or controllers are never modified.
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
              x-kubernetes-validations:
              - message: 'must be a qualified name, such as workload or example.com/workload:
                  an optional DNS name of at most 253 characters and a slash, then at
                  most 63 letters, digits, ''-'', ''_'' or ''.'', beginning and ending
                  with a letter or digit'
                rule: self.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                  && self.indexOf('/') <= 253
              - messageExpression: 'self.startsWith("node-role.kubernetes.io/") ? "node
                  roles are set with labels: add the role to spec.machineTemplate.labels
                  and use a different key for the taint. In a Cluster topology, add
                  the role to metadata.labels of the MachineDeployment, MachinePool
                  or control plane instead" : "this prefix is reserved (5spot.finos.org,
                  kubernetes.io and k8s.io with their subdomains, aether.io, node.cluster.x-k8s.io):
                  use a key without a prefix, or with a domain of your own, such as
                  example.com/workload"'
                rule: '!self.matches(r''^(5spot\.finos\.org|aether\.io|node\.cluster\.x-k8s\.io|([^/]*\.)?(kubernetes\.io|k8s\.io))/'')'
            value:
              description: value is the taint value. It must be a valid label value
                of at most 63 characters.
              maxLength: 63
              type: string
              x-kubernetes-validations:
              - message: 'must be empty or a valid label value, such as batch: at most
                  63 letters, digits, ''-'', ''_'' or ''.'', beginning and ending with
                  a letter or digit'
                rule: self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')
          required:
          - effect
          - key
          type: object
        maxItems: 50
        type: array
  # End of nodeTaints.
  - name: schedule
    required: false
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostClusterTemplate
metadata:
  name: nodetaints
spec:
  template:
    spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: HostControlPlaneTemplate
metadata:
  name: nodetaints
spec:
  template:
    spec: {}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: HostConfigTemplate
metadata:
  name: nodetaints
spec:
  template:
    spec: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: HostMachineTemplate
metadata:
  name: nodetaints
spec:
  template:
    spec:
      backend: simulated
