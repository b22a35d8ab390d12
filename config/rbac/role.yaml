---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: manager-role
rules:
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - 5spot.finos.org
  resources:
  - aetheraddons
  - nodegates
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - 5spot.finos.org
  resources:
  - aetheraddons/status
  - aetherinstallations/status
  - nodegates/status
  - scheduledmachines/status
  - scheduledpools/status
  - sharedschedules/status
  verbs:
  - patch
- apiGroups:
  - 5spot.finos.org
  resources:
  - aetherinstallations
  - scheduleoverrides
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - 5spot.finos.org
  resources:
  - bookings
  - scheduledmachines
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - 5spot.finos.org
  resources:
  - bookings/status
  verbs:
  - patch
  - update
- apiGroups:
  - 5spot.finos.org
  resources:
  - scheduledmachines/finalizers
  verbs:
  - update
- apiGroups:
  - 5spot.finos.org
  resources:
  - scheduledpools
  - sharedschedules
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - caap5spot-system-scheduledmachine-validation
  resources:
  - validatingadmissionpolicies
  verbs:
  - get
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - caap5spot-system-booking-authorization
  - caap5spot-system-nodegate-authorization
  - caap5spot-system-scheduledmachine-authorization
  - caap5spot-system-scheduledmachine-orphaning
  - caap5spot-system-scheduledpool-authorization
  - caap5spot-system-scheduleoverride-validation
  - caap5spot-system-sharedschedule-authorization
  resources:
  - validatingadmissionpolicies
  - validatingadmissionpolicybindings
  verbs:
  - get
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - caap5spot-system-extension-owner
  resources:
  - validatingwebhookconfigurations
  verbs:
  - get
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - cluster.x-k8s.io
  resources:
  - clusters
  - machinesets
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - cluster.x-k8s.io
  resources:
  - machinedeployments
  - machinepools
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - cluster.x-k8s.io
  resources:
  - machinedeployments/status
  - machinepools/status
  - machines/status
  verbs:
  - patch
- apiGroups:
  - cluster.x-k8s.io
  resources:
  - machinedrainrules
  verbs:
  - list
- apiGroups:
  - cluster.x-k8s.io
  resources:
  - machines
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - infrastructure.cluster.x-k8s.io
  resources:
  - metal3dataclaims
  verbs:
  - get
- apiGroups:
  - infrastructure.cluster.x-k8s.io
  resources:
  - pooledremotemachines
  verbs:
  - list
- apiGroups:
  - infrastructure.cluster.x-k8s.io
  resources:
  - remotemachines
  verbs:
  - get
  - patch
- apiGroups:
  - runtime.cluster.x-k8s.io
  resourceNames:
  - 5spot
  resources:
  - extensionconfigs
  verbs:
  - create
  - delete
  - get
  - patch
