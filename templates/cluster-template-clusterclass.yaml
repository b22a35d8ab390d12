# A Cluster that uses the ClusterClass in clusterclass-nodetaints.yaml. It has one fixed-size pool, and one
# tainted pool that is scaled on a schedule. Apply the ClusterClass first.
#
#   clusterctl generate cluster NAME --from cluster-template-clusterclass.yaml --kubernetes-version v1.36.4 --worker-machine-count 1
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
      - class: default-worker
        name: scheduled
        # Do not set replicas: the schedule variable controls the size of this pool.
        deletion:
          # Without a timeout, a PodDisruptionBudget can keep a terminating Machine until the next window.
          nodeDrainTimeoutSeconds: 600
        variables:
          overrides:
          - name: nodeTaints
            value:
            - {key: workload, value: batch, effect: NoSchedule}
          - name: schedule
            value:
              timezone: "${SCHEDULE_TIMEZONE:=UTC}"
              # Days and hours match independently: with mon-fri and 22-5, Friday's shift ends at midnight.
              # For such a shift, use windows instead. See docs/api/schedules.md.
              daysOfWeek: ["${SCHEDULE_DAYS:=mon-fri}"]
              hoursOfDay: ["${SCHEDULE_HOURS:=9-17}"]
              replicas:
                inside: ${SCHEDULED_MACHINE_COUNT:=1}
                outside: 0
