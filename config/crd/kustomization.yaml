# Markers in api/v1alpha1 set the contract label and the `clusterctl move` label on the CRDs. config/default
# adds the provider label to every object; it is repeated here for users who install only the CRDs.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
labels:
- pairs:
    cluster.x-k8s.io/provider: addon-5spot
resources:
- bases/5spot.finos.org_aetheraddons.yaml
- bases/5spot.finos.org_aetherinstallations.yaml
- bases/5spot.finos.org_bookings.yaml
- bases/5spot.finos.org_nodegates.yaml
- bases/5spot.finos.org_scheduledmachines.yaml
- bases/5spot.finos.org_scheduledpools.yaml
- bases/5spot.finos.org_scheduleoverrides.yaml
- bases/5spot.finos.org_sharedschedules.yaml
