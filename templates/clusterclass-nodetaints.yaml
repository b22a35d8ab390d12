# A ClusterClass for kubeadm on Docker. The nodeTaints variable sets a pool's taints, and the schedule
# variable scales a pool by time. Neither variable patches a template, so taints change on the existing Nodes
# and no Machine is replaced.
#
# Enable Cluster API's ClusterTopology feature gate with CLUSTER_TOPOLOGY=true. The schedule variable also
# requires this provider's ScheduledPools feature gate.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: nodetaints
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: DevClusterTemplate
      name: nodetaints
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: nodetaints
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DevMachineTemplate
        name: nodetaints
  workers:
    machineDeployments:
    - class: default-worker
      # With a NodeGate or Aether, this line stops a rollout at the first gated Node. See docs/how-to/gate-nodes.md.
      # readinessGates: [{conditionType: NodeGated, polarity: Negative}]
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: nodetaints
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: DevMachineTemplate
          name: nodetaints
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
  - name: imageRepository
    required: true
    schema:
      openAPIV3Schema:
        type: string
        default: ""
        example: registry.example.com/mirror
        description: The registry from which control plane images are pulled. If empty, registry.k8s.io is used.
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
  - name: imageRepository
    enabledIf: '{{ ne .imageRepository "" }}'
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources:
          controlPlane: true
      jsonPatches:
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/clusterConfiguration/imageRepository
        valueFrom:
          variable: imageRepository
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevClusterTemplate
metadata:
  name: nodetaints
spec:
  template:
    spec:
      backend:
        docker: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: nodetaints
spec:
  template:
    spec:
      kubeadmConfigSpec:
        clusterConfiguration:
          apiServer:
            certSANs: [localhost, 127.0.0.1, 0.0.0.0, host.docker.internal]
        # Disable disk-pressure eviction, because all Node containers share the Docker host's disk.
        initConfiguration:
          nodeRegistration:
            kubeletExtraArgs:
            - {name: eviction-hard, value: "nodefs.available<0%,nodefs.inodesFree<0%,imagefs.available<0%"}
        joinConfiguration:
          nodeRegistration:
            kubeletExtraArgs:
            - {name: eviction-hard, value: "nodefs.available<0%,nodefs.inodesFree<0%,imagefs.available<0%"}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: nodetaints
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - {name: eviction-hard, value: "nodefs.available<0%,nodefs.inodesFree<0%,imagefs.available<0%"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DevMachineTemplate
metadata:
  name: nodetaints
spec:
  template:
    spec:
      backend:
        docker: {}
