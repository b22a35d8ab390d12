# A Machine on AWS. See docs/how-to/providers.md.
# Replace the uppercase placeholder. The Node is named after the private DNS name of the instance.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: my-cluster-office
spec:
  clusterName: my-cluster
  version: v1.36.4   # The version of the kubelet in the image. Change both together.
  schedule:
    timezone: Europe/Berlin
    windows:
    - {days: [mon-fri], start: "08:00", end: "18:00"}
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: KubeadmConfig
    spec:
      joinConfiguration: # An embedded KubeadmConfig must have the kubelet settings that the cloud requires.
        nodeRegistration:
          name: '{{ ds.meta_data.local_hostname }}'
          kubeletExtraArgs:
          - {name: cloud-provider, value: external}
  infrastructureSpec:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSMachine
    spec:
      instanceType: m6i.large
      ami: {id: MY-AMI}
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
      # For a spot instance, add a MachineHealthCheck and set spotMarketOptions: {}.
      # A template must not set providerID, cloudInit.secretPrefix or cloudInit.secretCount, because the provider sets them.
