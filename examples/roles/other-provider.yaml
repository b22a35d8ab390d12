# Lets the manager use the kinds of a provider that docs/reference/rbac.md does not list. Replace the groups and resources.
#
# The manager never deletes a template, but it adds the Cluster as an owner of each referenced template. That needs
# delete if the admission plugin OwnerReferencesPermissionEnforcement is enabled, as it is in OpenShift.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: example-machines
  labels: {5spot.finos.org/aggregate-to-manager: "true"}
rules:
- {apiGroups: [infrastructure.example.com], resources: [examplemachines], verbs: [get, list, watch, create, delete]}
- {apiGroups: [infrastructure.example.com], resources: [examplemachinetemplates], verbs: [get, patch, delete]}
- {apiGroups: [controlplane.example.com], resources: [examplecontrolplanes], verbs: [get]}   # for the version check
