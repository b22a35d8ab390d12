# An optional Prometheus rule that announces that Machines of a Cluster are about to stop. It fires every day, so
# its receiver should page nobody. See docs/monitoring.md.
groups:
- name: 5spot-sleep
  rules:
  # `namespace` becomes that of the Cluster, because Prometheus Operator routes alerts to teams by this label.
  # The severity is not `info`, because kube-prometheus-stack inhibits such alerts.
  - alert: FiveSpotClusterSleepsSoon
    expr: |
      label_join(
        min by (cluster, object_namespace, cluster_name) (
          caap5spot_object_next_size_timestamp_seconds{size="0"}
        ) <= time() + 15 * 60,
        "namespace", "", "object_namespace"
      )
    labels:
      severity: none
    annotations:
      summary: "Machines of Cluster {{ $labels.object_namespace }}/{{ $labels.cluster_name }} stop within 15 minutes."
      description: >-
        The shutdown begins at {{ $value | humanizeTimestamp }}, and affects
        {{ range $i, $object := printf `group by (kind, name) (caap5spot_object_next_size_timestamp_seconds{size="0",
        cluster=%q, object_namespace=%q, cluster_name=%q} <= time() + 15 * 60)`
        $labels.cluster $labels.object_namespace $labels.cluster_name | query | sortByLabel "name" -}}
        {{ if $i }}, {{ end }}{{ $object.Labels.kind }}{{ with $object.Labels.name }} {{ . }}{{ end }}{{ end }}.
        To keep the running Machines for 2 hours, run
        `kubectl 5spot book {{ $labels.cluster_name }} -n {{ $labels.object_namespace }} --only-running --for 2h`.
      runbook_url: https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/monitoring.md#warn-before-a-cluster-sleeps
