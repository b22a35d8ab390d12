# A Job that restarts in the next schedule window if it does not finish in time. Apply it to the workload
# cluster.
apiVersion: batch/v1
kind: Job
metadata:
  name: settlement
spec:
  backoffLimit: 3
  podFailurePolicy:
    rules:
    - action: Ignore                       # Do not count an eviction at the end of the window as a failure.
      onPodConditions: [{type: DisruptionTarget}]
  template:
    spec:
      restartPolicy: Never
      nodeSelector: {node-role.kubernetes.io/batch: ""}
      tolerations: [{key: workload, value: batch, effect: NoSchedule}]
      containers:
      - {name: settlement, image: registry.example.com/settlement}
