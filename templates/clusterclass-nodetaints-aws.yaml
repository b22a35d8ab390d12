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
      # With a NodeGate or Aether, this line stops a rollout at the first gated Node. See docs/how-to/gate-nodes.md.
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
  - name: nodeTaints
    required: false
    schema:
      openAPIV3Schema:
        type: array
        maxItems: 50
        items:
          type: object
          required: [key, effect]
          properties:
            key: {type: string, minLength: 1, maxLength: 317}
            value: {type: string, maxLength: 63}
            effect: {type: string, enum: [NoSchedule, PreferNoSchedule, NoExecute]}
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
          Keeps Pods off new worker Nodes until their nodeTaints are applied. Off by default. Changing it for an
          existing pool replaces that pool's Machines. Requires the TopologyTaints feature gate of the 5-Spot
          provider, which is enabled by default.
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
