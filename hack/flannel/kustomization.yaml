# flannel's upstream manifest from its Go module, changed to run the binaries that this module builds.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- kube-flannel.yml
images:
- name: ghcr.io/flannel-io/flannel
  newName: 5spot.test/flannel
  newTag: test
- name: ghcr.io/flannel-io/flannel-cni-plugin
  newName: 5spot.test/flannel
  newTag: test
