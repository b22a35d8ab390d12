# A ClusterClass for kubeadm on AWS. See clusterclass-nodetaints.yaml for this provider's variables and the
# feature gates that they require. Each Cluster also needs the AWS cloud controller manager and a CNI plugin.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: nodetaints-aws
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSClusterTemplate
      name: nodetaints-aws
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: nodetaints-aws
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        name: nodetaints-aws-control-plane
  workers:
    machineDeployments:
    - class: default-worker
      # With Cluster API's feature gate MachineTaintPropagation, this list applies to every pool of this worker class.
      # Its first item taints the Nodes. The second is rarely needed: first read docs/how-to/register-held-nodes.md.
      # taints:
      # - {key: example.com/gpu, effect: NoSchedule, propagation: Always}
      # - {key: startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending, effect: NoSchedule, propagation: OnInitialization}
      # With a NodeGate or Aether, this line stops a rollout at the first gated Node. See docs/api/nodegate.md.
      # readinessGates: [{conditionType: NodeGated, polarity: Negative}]
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: nodetaints-aws
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: AWSMachineTemplate
          name: nodetaints-aws-worker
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
  - name: holdUntilTainted
    required: false
    schema:
      openAPIV3Schema:
        type: boolean
        description: >-
          Rarely needed, because the 5-Spot provider holds new Nodes by itself. If true, new worker Nodes register with
          the pending taint, which your CNI must tolerate. Off by default. Changing it for an existing pool replaces that
          pool's Machines. Requires the provider's TopologyTaints feature gate, which is enabled by default.
  - name: region
    required: true
    schema:
      openAPIV3Schema:
        type: string
        minLength: 1
        example: eu-central-1
        description: The AWS region of the Cluster.
  - name: controlPlaneMachineType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: t3.large
        description: The EC2 instance type of control plane Machines.
  - name: workerMachineType
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: t3.large
        description: The EC2 instance type of worker Machines.
  - name: sshKeyName
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ""
        description: The name of the EC2 key pair for SSH access. If empty, no key pair is used.
  patches:
  # The Nodes of a pool that opts in register with a startup taint, which the manager removes when it applies
  # nodeTaints. The templates of other pools do not change, so adding this patch to a class replaces no Machine.
  - name: holdUntilTainted
    enabledIf: '{{ if .holdUntilTainted }}true{{ end }}'
    definitions:
    - selector:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
        kind: KubeadmConfigTemplate
        matchResources:
          machineDeploymentClass:
            names: [default-worker]
      jsonPatches:
      # This sets the whole list. If your template already has taints, append one entry to taints/- instead.
      - op: add
        path: /spec/template/spec/joinConfiguration/nodeRegistration/taints
        value:
        - {key: startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending, effect: NoSchedule}
  - name: region
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSClusterTemplate
        matchResources:
          infrastructureCluster: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/region
        valueFrom:
          variable: region
  - name: machineTypes
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: replace
        path: /spec/template/spec/instanceType
        valueFrom:
          variable: controlPlaneMachineType
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          machineDeploymentClass:
            names: [default-worker]
      jsonPatches:
      - op: replace
        path: /spec/template/spec/instanceType
        valueFrom:
          variable: workerMachineType
  - name: sshKeyName
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        matchResources:
          controlPlane: true
          machineDeploymentClass:
            names: [default-worker]
      jsonPatches:
      - op: add
        path: /spec/template/spec/sshKeyName
        valueFrom:
          variable: sshKeyName
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata:
  name: nodetaints-aws
spec:
  template:
    spec:
      controlPlaneLoadBalancer:
        loadBalancerType: nlb
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: nodetaints-aws
spec:
  template:
    spec:
      kubeadmConfigSpec:
        clusterConfiguration:
          controllerManager:
            extraArgs:
            - {name: cloud-provider, value: external}
        initConfiguration:
          nodeRegistration:
            name: "{{ ds.meta_data.local_hostname }}"
            kubeletExtraArgs:
            - {name: cloud-provider, value: external}
        joinConfiguration:
          nodeRegistration:
            name: "{{ ds.meta_data.local_hostname }}"
            kubeletExtraArgs:
            - {name: cloud-provider, value: external}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: nodetaints-aws
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          name: "{{ ds.meta_data.local_hostname }}"
          kubeletExtraArgs:
          - {name: cloud-provider, value: external}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: nodetaints-aws-control-plane
spec:
  template:
    spec:
      # The field is required. The controlPlaneMachineType variable replaces this value.
      instanceType: t3.large
      iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: nodetaints-aws-worker
spec:
  template:
    spec:
      # The field is required. The workerMachineType variable replaces this value.
      instanceType: t3.large
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
