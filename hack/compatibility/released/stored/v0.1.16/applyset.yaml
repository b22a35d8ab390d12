apiVersion: v1
data:
  ClusterRole.rbac.authorization.k8s.io__aether-agent: a2e314143f42162f
  ClusterRole.rbac.authorization.k8s.io__aether-guard: 1a2d025934a3483f
  ClusterRoleBinding.rbac.authorization.k8s.io__aether-agent: 74d13222bf4ac03a
  ClusterRoleBinding.rbac.authorization.k8s.io__aether-guard: c5cfd609bcdd2874
  DaemonSet.apps_aether-system_aether-agent: a25898d76713984e
  Deployment.apps_aether-system_aether-guard: a1d816ac4e16807f
  Namespace__aether-system: a35f875ce0b15619
  PodDisruptionBudget.policy_aether-system_aether-guard: 948008109fd84cea
  PriorityClass.scheduling.k8s.io__aether-guard: 5c558af57ba5d1e9
  ResourceQuota_aether-system_aether: 53bef271120bb0d2
  Role.rbac.authorization.k8s.io_aether-system_aether-agent: 1d25e08c9590c891
  Role.rbac.authorization.k8s.io_aether-system_aether-guard: d1a951caf965d202
  Role.rbac.authorization.k8s.io_default_aether-agent: 8477fce4437d3bbb
  Role.rbac.authorization.k8s.io_default_aether-guard: 7a09e9fb0a4c0dc6
  RoleBinding.rbac.authorization.k8s.io_aether-system_aether-agent: 67f2b26915d41b94
  RoleBinding.rbac.authorization.k8s.io_aether-system_aether-guard: 3ecfa39f47fa1592
  RoleBinding.rbac.authorization.k8s.io_default_aether-agent: 208298ca0f8c6afb
  RoleBinding.rbac.authorization.k8s.io_default_aether-guard: 692eeb3a95570d09
  ServiceAccount_aether-system_aether-agent: c28076eede80a1af
  ServiceAccount_aether-system_aether-guard: 8299f353eeb25371
  ValidatingAdmissionPolicy.admissionregistration.k8s.io__aether-events: fc31553d4f865972
  ValidatingAdmissionPolicy.admissionregistration.k8s.io__aether-nodes: c4048972d3d4542c
  ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io__aether-events: de59d6d0130c95ca
  ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io__aether-nodes: cd01be6df6693da3
  folders: '[{"conf":"/etc/cni/net.d","bin":"/opt/cni/bin"}]'
  nodes: ""
kind: ConfigMap
metadata:
  annotations:
    5spot.finos.org/evicts-since: "2027-01-08T15:44:21Z"
    5spot.finos.org/node-record-complete: "true"
    applyset.kubernetes.io/additional-namespaces: default
    applyset.kubernetes.io/contains-group-kinds: ClusterRole.rbac.authorization.k8s.io,ClusterRoleBinding.rbac.authorization.k8s.io,DaemonSet.apps,Deployment.apps,Namespace,PodDisruptionBudget.policy,PriorityClass.scheduling.k8s.io,ResourceQuota,Role.rbac.authorization.k8s.io,RoleBinding.rbac.authorization.k8s.io,ServiceAccount,ValidatingAdmissionPolicy.admissionregistration.k8s.io,ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io
    applyset.kubernetes.io/tooling: 5spot/v1
  creationTimestamp: "2027-01-08T15:44:21Z"
  labels:
    applyset.kubernetes.io/id: applyset-lTw01XAwlABq1_yJqy2253iOy0wb80fl9Gm-QhaSmpk-v1
  managedFields:
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        f:ClusterRole.rbac.authorization.k8s.io__aether-agent: {}
        f:ClusterRole.rbac.authorization.k8s.io__aether-guard: {}
        f:ClusterRoleBinding.rbac.authorization.k8s.io__aether-agent: {}
        f:ClusterRoleBinding.rbac.authorization.k8s.io__aether-guard: {}
        f:DaemonSet.apps_aether-system_aether-agent: {}
        f:Deployment.apps_aether-system_aether-guard: {}
        f:Namespace__aether-system: {}
        f:PodDisruptionBudget.policy_aether-system_aether-guard: {}
        f:PriorityClass.scheduling.k8s.io__aether-guard: {}
        f:ResourceQuota_aether-system_aether: {}
        f:Role.rbac.authorization.k8s.io_aether-system_aether-agent: {}
        f:Role.rbac.authorization.k8s.io_aether-system_aether-guard: {}
        f:Role.rbac.authorization.k8s.io_default_aether-agent: {}
        f:Role.rbac.authorization.k8s.io_default_aether-guard: {}
        f:RoleBinding.rbac.authorization.k8s.io_aether-system_aether-agent: {}
        f:RoleBinding.rbac.authorization.k8s.io_aether-system_aether-guard: {}
        f:RoleBinding.rbac.authorization.k8s.io_default_aether-agent: {}
        f:RoleBinding.rbac.authorization.k8s.io_default_aether-guard: {}
        f:ServiceAccount_aether-system_aether-agent: {}
        f:ServiceAccount_aether-system_aether-guard: {}
        f:ValidatingAdmissionPolicy.admissionregistration.k8s.io__aether-events: {}
        f:ValidatingAdmissionPolicy.admissionregistration.k8s.io__aether-nodes: {}
        f:ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io__aether-events: {}
        f:ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io__aether-nodes: {}
      f:metadata:
        f:annotations:
          f:5spot.finos.org/node-record-complete: {}
          f:applyset.kubernetes.io/additional-namespaces: {}
          f:applyset.kubernetes.io/contains-group-kinds: {}
          f:applyset.kubernetes.io/tooling: {}
        f:labels:
          f:applyset.kubernetes.io/id: {}
    manager: 5spot-aether
    operation: Apply
    time: "2027-01-08T15:44:21Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        f:folders: {}
    manager: 5spot-aether-folders
    operation: Apply
    time: "2027-01-08T15:44:21Z"
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        f:nodes: {}
      f:metadata:
        f:annotations:
          f:5spot.finos.org/evicts-since: {}
    manager: 5spot-aether-nodes
    operation: Apply
    time: "2027-01-08T15:44:21Z"
  name: aether
  namespace: aether-system
  resourceVersion: "888"
  uid: f95c1bba-44b0-454d-8983-1a4bcc4a5576
