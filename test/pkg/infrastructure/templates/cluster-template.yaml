# A Cluster whose API server is already running, from the ClusterClass in clusterclass-nodetaints.yaml,
# with a pool that has the Cluster's taints and a pool with its own.
apiVersion: v1
kind: Secret
metadata:
  name: "${CLUSTER_NAME}-kubeconfig"
  labels:
    cluster.x-k8s.io/cluster-name: "${CLUSTER_NAME}"
type: cluster.x-k8s.io/secret
data:
  value: "${HOST_KUBECONFIG}" # In base64.
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  controlPlaneEndpoint:
    host: "${HOST_ADDRESS:=127.0.0.1}"
    port: ${HOST_PORT}
  topology:
    classRef:
      name: nodetaints
    version: "${KUBERNETES_VERSION}"
    variables:
    - name: nodeTaints
      value:
      - {key: tier, value: standard, effect: PreferNoSchedule}
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=1}
      - class: worker
        name: batch
        replicas: 1
        variables:
          overrides:
          - name: nodeTaints
            value:
            - {key: workload, value: batch, effect: NoSchedule}
