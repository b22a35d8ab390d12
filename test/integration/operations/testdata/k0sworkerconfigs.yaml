# A stand-in for the CRD of k0smotron, with only the fields that the specs use.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: k0sworkerconfigs.bootstrap.cluster.x-k8s.io
  labels:
    cluster.x-k8s.io/v1beta2: v1beta2
spec:
  group: bootstrap.cluster.x-k8s.io
  names: {kind: K0sWorkerConfig, plural: k0sworkerconfigs}
  scope: Namespaced
  versions:
  - name: v1beta2
    served: true
    storage: true
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              args:
                type: array
                items: {type: string}
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
