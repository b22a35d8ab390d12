# A Cluster that uses the ClusterClass in clusterclass-nodetaints.yaml. It has one fixed-size pool, and a
# ScheduledMachine that adds a tainted host like those of that pool at night. Apply the ClusterClass first.
#
#   clusterctl generate cluster NAME --from cluster-template-clusterclass-night.yaml --kubernetes-version v1.36.4 --worker-machine-count 1
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  clusterNetwork:
    pods:
      cidrBlocks: ["${POD_CIDR:=192.168.0.0/16}"]
    services:
      cidrBlocks: ["${SERVICE_CIDR:=10.128.0.0/12}"]
  topology:
    classRef:
      name: nodetaints
    version: "${KUBERNETES_VERSION}"
    controlPlane:
      replicas: ${CONTROL_PLANE_MACHINE_COUNT:=1}
    variables:
    - name: imageRepository
      value: ${IMAGE_REPOSITORY:=""}
    workers:
      machineDeployments:
      - class: default-worker
        name: md-0
        replicas: ${WORKER_MACHINE_COUNT:=1}
---
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: "${CLUSTER_NAME}-night"
spec:
  clusterName: "${CLUSTER_NAME}"
  # Use the current templates and version of the pool, which has the patches of the ClusterClass.
  templatesFrom:
    machineDeployment: md-0
    labelsAndTaints: true
  schedule:
    timezone: "${SCHEDULE_TIMEZONE:=UTC}"
    # Days and hours match independently: with mon-fri and 22-5, Friday's shift ends at midnight.
    # For such a shift, use windows instead. See docs/api/schedules.md.
    daysOfWeek: ["${SCHEDULE_DAYS:=mon-sun}"]
    hoursOfDay: ["${SCHEDULE_HOURS:=22-5}"]
  nodeTaints:
  - {key: workload, value: night, effect: NoSchedule}
