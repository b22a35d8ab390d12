# Cluster-scoped objects are named system-*, which becomes caap5spot-system-* after config/default adds its
# prefix. `clusterctl upgrade` and `clusterctl delete` recognize a provider's cluster-scoped objects by the
# prefix <namespace>-.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- authorization.yaml
- bookings.yaml
- deletion.yaml
- nodegates.yaml
- outdated.yaml
- overrides.yaml
- pool_state.yaml
- pools.yaml
- reclaim.yaml
- removals.yaml
- schedules.yaml
- sizes.yaml
- validation.yaml
- variables.yaml
