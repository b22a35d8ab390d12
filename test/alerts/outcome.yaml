# Unit tests of the alerts about missing Nodes, unwanted hosts and pauses, for `promtool test rules`.
rule_files: [../../templates/alerts/5spot.yaml]
evaluation_interval: 1m
tests:
- name: each overdue object fires one alert, which outlasts a manager restart and then resolves
  interval: 1m
  input_series:
  - &leader {series: 'leader_election_master_status{name="controller-leader-election-caap5spot"}', values: '1x1440'}
  - {series: 'caap5spot_overdue_seconds{pod="old", kind="ScheduledMachine", object_namespace="team", name="a", reason="NodeMissing"}', values: '_x20 1200+60x9 stale'}
  - {series: 'caap5spot_overdue_seconds{pod="new", kind="ScheduledMachine", object_namespace="team", name="a", reason="NodeMissing"}', values: '_x31 1860+60x9 stale'}
  - {series: 'caap5spot_overdue_seconds{kind="ScheduledPool", object_namespace="team", name="b", reason="HostNotDeleted"}', values: '_x55 3300+60x9 stale'}
  - {series: 'caap5spot_overdue_seconds{kind="ScheduledMachine", object_namespace="team", name="c", reason="Paused"}', values: '_x55 1200+60x9 stale'}
  promql_expr_test:
  - {expr: &firing 'ALERTS{alertstate="firing"}', eval_time: 19m}
  - expr: *firing
    eval_time: 20m
    exp_samples:
    - &missing {labels: 'ALERTS{alertname="FiveSpotNodeMissing", alertstate="firing", severity="warning", kind="ScheduledMachine", object_namespace="team", name="a"}', value: 1}
  - {expr: *firing, eval_time: 30m, exp_samples: [*missing]}
  - {expr: *firing, eval_time: 31m, exp_samples: [*missing]}
  - expr: *firing
    eval_time: 55m
    exp_samples:
    - {labels: 'ALERTS{alertname="FiveSpotHostNotDeleted", alertstate="firing", severity="warning", kind="ScheduledPool", object_namespace="team", name="b"}', value: 1}
    - {labels: 'ALERTS{alertname="FiveSpotPausedTooLong", alertstate="firing", severity="warning", kind="ScheduledMachine", object_namespace="team", name="c"}', value: 1}
  - {expr: *firing, eval_time: 70m}

- name: a normal day with a slow start, a drain and a short pause fires nothing
  interval: 1m
  input_series:
  - *leader
  - {series: 'caap5spot_scheduledmachines{phase="Active"}', values: '0x539 1x539 0x360'}
  - {series: 'caap5spot_scheduledmachines{phase="ShuttingDown"}', values: '0x1079 1x29 0x330'}
  - {series: 'caap5spot_next_edge_timestamp_seconds{edge="activation"}', values: '32400x539 118800x900'}
  - {series: 'caap5spot_next_edge_timestamp_seconds{edge="cleanup"}', values: '64800x1079 151200x360'}
  - {series: 'caap5spot_wanted_node_seconds_total{kind="ScheduledMachine", state="missing"}', values: '0x539 0+60x15 900x884'}
  - {series: 'caap5spot_paused_objects{kind="ScheduledMachine"}', values: '0x700 1x30 0x708'}
  promql_expr_test:
  - {expr: 'count_over_time(ALERTS[1d])', eval_time: 24h}
