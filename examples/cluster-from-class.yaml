# A Cluster of the class in clusterclass.yaml, for make demo. Apply the class first.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: workload-2
spec:
  topology:
    classRef:
      name: example
    version: v1.36.4
    variables:
    - name: nodeTaints # Applies to each Node, unless its pool overrides it. A ScheduledMachine with labelsAndTaints gets the value of its pool.
      value: [{key: tier, value: standard, effect: PreferNoSchedule}]
    workers:
      machineDeployments:
      - class: worker
        name: batch
        replicas: 1
        variables:
          overrides:
          - name: nodeTaints
            value: [{key: workload, value: batch, effect: NoSchedule}]
      - class: gpu # Also gets the taint of its worker class. A list of taints in this entry would replace that taint.
        name: training
        replicas: 1
