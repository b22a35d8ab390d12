# Installs Aether in a workload cluster. The components find each other by name, so an overlay must not
# add a name prefix or change the namespace.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- quota.yaml
- agent.yaml
- agent_rbac.yaml
- guard.yaml
- guard_rbac.yaml
- admission.yaml
labels:
- includeTemplates: true
  pairs:
    app.kubernetes.io/part-of: aether
images:
- name: ghcr.io/5spot/aether-agent
  newTag: dev
- name: ghcr.io/5spot/aether-guard
  newTag: dev
