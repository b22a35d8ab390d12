# Keeps Pods off a Node until the AWS VPC CNI is ready on it. See docs/api/nodegate.md.
# Compared with the manifests of v1.23.4, but not run.
apiVersion: 5spot.finos.org/v1alpha1
kind: NodeGate
metadata:
  name: aws-vpc-cni
spec:
  clusterSelector:
    matchLabels: {gate-aws-vpc-cni: enabled}
  taint: {key: readiness.k8s.io/aws-vpc-cni-not-ready}
  daemonSets:
  - {namespace: kube-system, name: aws-node}
  dryRun: true # Remove this line after you have checked the status.
