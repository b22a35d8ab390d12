# Renders addon-components.yaml, the manifest that clusterctl installs.
#
# The namespace is set in ../rbac, ../manager and ../webhook. If it were set here, kustomize would also add it
# to the cluster-scoped admission policies.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namePrefix: caap5spot-
labels:
- includeSelectors: true
  pairs:
    cluster.x-k8s.io/provider: addon-5spot
resources:
- namespace.yaml
- extension_owner.yaml
- ../crd
- ../rbac
- ../manager
- ../webhook
- ../admission
