# An optional Prometheus rule that announces that a Cluster is about to sleep. It fires every evening, so give it a
# route of its own in Alertmanager. See docs/monitoring.md.
groups:
- name: 5spot-sleep
  rules:
  # `namespace` becomes that of the Cluster, because Prometheus Operator routes alerts to teams by this label.
  # The severity is not `info`, because kube-prometheus-stack inhibits such alerts.
  - alert: FiveSpotClusterSleepsSoon
    expr: |
      label_join(
        min by (cluster, object_namespace, cluster_name) (
          caap5spot_object_next_size_timestamp_seconds{size="0", kind!="ScheduledMachine"}
        ) <= time() + 15 * 60,
        "namespace", "", "object_namespace"
      )
    labels:
      severity: none
    annotations:
      summary: "Cluster {{ $labels.object_namespace }}/{{ $labels.cluster_name }} sleeps within 15 minutes."
      description: >-
        At least one of its pools begins to shut down at {{ $value | humanizeTimestamp }}.
        To stay longer, run `kubectl 5spot book {{ $labels.cluster_name }} -n {{ $labels.object_namespace }} --for 2h`.
      runbook_url: https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/monitoring.md#warn-before-a-cluster-sleeps
