# Apply this overlay instead of ../base before deleting Aether. It replaces each agent with a Pod
# that removes the CNI plugin and its configuration from the Node. That Pod then keeps running to
# remove the startup taint. The overlay omits the guard, so nothing adds the taint again.
# Once the DaemonSet is rolled out, all of Aether's objects can be deleted.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../base
# Each patch has a target, so that it does not fail if a user has removed its object from the base.
patches:
- path: agent.yaml
  target: {kind: DaemonSet, name: aether-agent}
- target: {kind: Deployment, name: aether-guard}
  patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: aether-guard
      namespace: aether-system
    $patch: delete
- target: {kind: PodDisruptionBudget, name: aether-guard}
  patch: |-
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: aether-guard
      namespace: aether-system
    $patch: delete
