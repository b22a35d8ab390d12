# The Service and certificates through which Cluster API calls the runtime extension, if the RuntimeExtension
# feature gate is enabled.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: caap5spot-system
resources:
- service.yaml
- certificate.yaml
