# The admission policies that ScheduledPools with takeOver need. They are not part of config/default, because they
# need Kubernetes 1.36. Their names do not start with caap5spot-system-, so clusterctl keeps them during an upgrade.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- policy.yaml
