# Unit test of the text that announces a stop, for `promtool test rules`.
rule_files: [../../templates/alerts/sleep.yaml]
evaluation_interval: 1m
tests:
- name: one alert names the hosts and pools that are about to stop, and no others
  interval: 1m
  input_series:
  - {series: 'caap5spot_object_next_size_timestamp_seconds{object_namespace="team", cluster_name="dev", kind="ScheduledMachine", name="desk", size="0"}', values: '600x10'}
  - {series: 'caap5spot_object_next_size_timestamp_seconds{object_namespace="team", cluster_name="dev", kind="MachineDeployment", name="night", size="0"}', values: '660x10'}
  - {series: 'caap5spot_object_next_size_timestamp_seconds{object_namespace="team", cluster_name="dev", kind="MachineDeployment", name="day", size="3"}', values: '600x10'}
  - {series: 'caap5spot_object_next_size_timestamp_seconds{object_namespace="team", cluster_name="dev", kind="ScheduledMachine", name="later", size="0"}', values: '7200x10'}
  alert_rule_test:
  - alertname: FiveSpotClusterSleepsSoon
    eval_time: 5m
    exp_alerts:
    - exp_labels: {severity: none, namespace: team, object_namespace: team, cluster_name: dev}
      exp_annotations:
        summary: Machines of Cluster team/dev stop within 15 minutes.
        description: >-
          The shutdown begins at 1970-01-01 00:10:00 +0000 UTC, and affects ScheduledMachine desk, MachineDeployment night.
          To keep the running Machines for 2 hours, run `kubectl 5spot book dev -n team --only-running --for 2h`.
        runbook_url: https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/monitoring.md#warn-before-a-cluster-sleeps
