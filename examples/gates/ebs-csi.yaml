# Keeps Pods off a Node until the AWS EBS CSI driver is ready on it. See docs/api/nodegate.md.
# The key is the driver's own, so the driver also removes the taint when it starts.
# Compared with the manifests of v1.69.0, but not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: ebs-csi
spec:
  clusterSelector:
    matchLabels: {gate-ebs-csi: enabled}
  taint: {key: ebs.csi.aws.com/agent-not-ready}
  daemonSets:
  - {namespace: kube-system, name: ebs-csi-node, csiDriver: ebs.csi.aws.com}
  dryRun: true # Remove this line after you have checked the status.
