# Keeps Pods off a Node until the AWS EFS CSI driver is ready on it. See docs/api/nodegate.md.
# The key is the driver's own, so the driver also removes the taint when it starts.
# Compared with the manifests of v2.1.12, but not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: efs-csi
spec:
  clusterSelector:
    matchLabels: {gate-efs-csi: enabled}
  taint: {key: efs.csi.aws.com/agent-not-ready}
  daemonSets:
  - {namespace: kube-system, name: efs-csi-node, csiDriver: efs.csi.aws.com}
  dryRun: true # Remove this line after you have checked the status.
