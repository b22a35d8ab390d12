# A ClusterClass with a tainted worker class and the variables nodeTaints and holdUntilTainted. It refers to templates
# that make demo creates. See docs/how-to/clusterclasses.md, and templates/ for classes for Docker and AWS.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: example
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: HostClusterTemplate, name: workload-2}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: HostControlPlaneTemplate, name: workload-2}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: HostConfigTemplate, name: workload-2}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: HostMachineTemplate, name: workload-2}
    - class: gpu
      # Requires Cluster API 1.13 or later, with the feature gate MachineTaintPropagation.
      taints:
      - {key: example.com/gpu, effect: NoSchedule, propagation: Always}
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: HostConfigTemplate, name: workload-2}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: HostMachineTemplate, name: workload-2}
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
  - name: holdUntilTainted
    required: false
    schema:
      openAPIV3Schema: {type: boolean}
  patches:
  - name: holdUntilTainted
    enabledIf: '{{ if .holdUntilTainted }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
        kind: HostConfigTemplate
        matchResources:
          machineDeploymentClass: {names: [worker, gpu]}
      jsonPatches:
      - op: add
        path: /spec/template/spec/nodeTaints
        value: [{key: startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending, effect: NoSchedule}]
