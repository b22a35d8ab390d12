# This object has no webhooks. It owns the ExtensionConfig that the manager creates, because both clusterctl and
# Cluster API Operator delete this kind when they remove the provider. An ExtensionConfig that stayed behind
# would keep Cluster API's manager from starting.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: system-extension-owner
