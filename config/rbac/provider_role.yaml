# Grants access to the bootstrap and infrastructure kinds of the providers that clusterctl knows. It uses no
# wildcard, because the manager does not need the other kinds in these API groups. For a provider that is not
# listed or has its own API group, add a similar ClusterRole with the label
# 5spot.finos.org/aggregate-to-manager: "true".
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system-provider-role
  labels:
    5spot.finos.org/aggregate-to-manager: "true"
rules:
# Create and watch the bootstrap and infrastructure objects of each Machine, and delete them if a crash left
# them without a Machine.
- apiGroups: [bootstrap.cluster.x-k8s.io]
  resources:
  - eksconfigs
  - k0sworkerconfigs
  - kthreesconfigs
  - kubeadmconfigs
  - microk8sconfigs
  - nodeadmconfigs
  - rke2configs
  - talosconfigs
  verbs: [get, list, watch, create, delete]
- apiGroups: [infrastructure.cluster.x-k8s.io]
  resources:
  - awsmachines
  - azuremachines
  - byomachines
  - cloudstackmachines
  - devmachines
  - dockermachines
  - gcpmachines
  - hcloudmachines
  - hetznerbaremetalmachines
  - ibmpowervsmachines
  - ibmvpcmachines
  - kubevirtmachines
  - linodemachines
  - maasmachines
  - metal3machines
  - nutanixmachines
  - ocimachines
  - openstackmachines
  - proxmoxmachines
  - remotemachines
  - scalewaymachines
  - tinkerbellmachines
  - vspheremachines
  verbs: [get, list, watch, create, delete]
# Read templates to clone them, and add the Cluster as an owner so that clusterctl move includes them.
# Templates are never deleted, but the OwnerReferencesPermissionEnforcement admission plugin (enabled on
# OpenShift) requires delete permission to add an owner.
- apiGroups: [bootstrap.cluster.x-k8s.io]
  resources:
  - eksconfigtemplates
  - k0sworkerconfigtemplates
  - kthreesconfigtemplates
  - kubeadmconfigtemplates
  - microk8sconfigtemplates
  - nodeadmconfigtemplates
  - rke2configtemplates
  - talosconfigtemplates
  verbs: [get, patch, delete]
- apiGroups: [infrastructure.cluster.x-k8s.io]
  resources:
  - awsmachinetemplates
  - azuremachinetemplates
  - byomachinetemplates
  - cloudstackmachinetemplates
  - devmachinetemplates
  - dockermachinetemplates
  - gcpmachinetemplates
  - hcloudmachinetemplates
  - hetznerbaremetalmachinetemplates
  - ibmpowervsmachinetemplates
  - ibmvpcmachinetemplates
  - kubevirtmachinetemplates
  - linodemachinetemplates
  - maasmachinetemplates
  - metal3machinetemplates
  - nutanixmachinetemplates
  - ocimachinetemplates
  - openstackmachinetemplates
  - proxmoxmachinetemplates
  - remotemachinetemplates
  - scalewaymachinetemplates
  - tinkerbellmachinetemplates
  - vspheremachinetemplates
  verbs: [get, patch, delete]
# Read the control plane's Kubernetes version, to detect upgrades and version skew, and as the default
# version of a Machine. Also find out whether Cluster API drains the Nodes of its Cluster.
- apiGroups: [controlplane.cluster.x-k8s.io]
  resources:
  - awsmanagedcontrolplanes
  - k0scontrolplanes
  - k0smotroncontrolplanes
  - kamajicontrolplanes
  - kthreescontrolplanes
  - kubeadmcontrolplanes
  - rke2controlplanes
  - taloscontrolplanes
  verbs: [get]
# Read the size limits and lifecycle hooks of a MachinePool, to warn if they conflict with its schedule.
- apiGroups: [infrastructure.cluster.x-k8s.io]
  resources:
  - awsmachinepools
  - awsmanagedmachinepools
  - azuremanagedmachinepools
  verbs: [get]
