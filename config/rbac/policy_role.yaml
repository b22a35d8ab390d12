# This permission has its own ClusterRole so that administrators can remove it. docs/security.md explains its risks.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system-policy-retainer
rules:
# Keep copies of the authorization policies that outlast `clusterctl upgrade` and `clusterctl delete`. Changing an
# object's owner requires delete.
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]
  resourceNames:
  - caap5spot-system-booking-authorization-retained
  - caap5spot-system-nodegate-authorization-retained
  - caap5spot-system-scheduledmachine-authorization-retained
  - caap5spot-system-scheduledmachine-orphaning-retained
  - caap5spot-system-scheduledpool-authorization-retained
  - caap5spot-system-scheduleoverride-validation-retained
  - caap5spot-system-sharedschedule-authorization-retained
  verbs: [create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system-policy-retainer
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system-policy-retainer
subjects:
- kind: ServiceAccount
  name: manager
  namespace: system
