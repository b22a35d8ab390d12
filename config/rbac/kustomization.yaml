apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: caap5spot-system
resources:
- service_account.yaml
- leader_election_role.yaml
- leader_election_role_binding.yaml
- role.yaml
- role_binding.yaml
- policy_role.yaml
- provider_role.yaml
- aggregated_role.yaml
- aggregated_role_binding.yaml
patches:
# Rename the ClusterRole that controller-gen generates. The names of cluster-scoped objects must start with
# the namespace; see config/admission/kustomization.yaml.
- target:
    kind: ClusterRole
    name: manager-role
  options:
    allowNameChange: true
  patch: |-
    - op: replace
      path: /metadata/name
      value: system-manager-role
