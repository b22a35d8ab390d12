# Unit tests of templates/alerts/5spot.yaml for `promtool test rules`. Each test checks the complete set of
# firing alerts, so it also catches unexpected ones.
rule_files: [../../templates/alerts/5spot.yaml]
group_eval_order: [5spot, 5spot-problems, 5spot-manager]
evaluation_interval: 1m
tests:
- name: a transition is late, and a manager that was down during another transition restarts
  interval: 1m
  input_series:
  - &leader {series: 'leader_election_master_status{name="controller-leader-election-caap5spot"}', values: '1x90'}
  - {series: 'process_start_time_seconds{instance="a"}', values: '0x30'}
  - {series: 'process_start_time_seconds{instance="b"}', values: '_x35 2090x20'}
  - {series: 'caap5spot_edge_lateness_seconds_count{edge="activation", instance="a"}', values: '1 3 3 3 5x26'}
  - {series: 'caap5spot_edge_lateness_seconds_bucket{edge="activation", instance="a", le="30"}', values: '0 2 2 2 3x26'}
  - {series: 'caap5spot_edge_lateness_seconds_bucket{edge="activation", instance="a", le="60"}', values: '1 3 3 3 5x26'}
  - {series: 'caap5spot_edge_lateness_seconds_count{edge="cleanup", instance="a"}', values: '0+100x30'}
  - {series: 'caap5spot_edge_lateness_seconds_bucket{edge="cleanup", instance="a", le="30"}', values: '0+100x30'}
  - {series: 'caap5spot_edge_lateness_seconds_count{edge="cleanup", instance="b"}', values: '_x35 4x20'}
  - {series: 'caap5spot_edge_lateness_seconds_bucket{edge="cleanup", instance="b", le="30.0"}', values: '_x35 1x20'}
  promql_expr_test:
  - expr: &firing 'ALERTS{alertstate="firing"}'
    eval_time: 5m
    exp_samples:
    - &late {labels: 'ALERTS{alertname="FiveSpotEdgeLate", alertstate="firing", severity="none", edge="activation"}', value: 1}
  - {expr: *firing, eval_time: 17m, exp_samples: [*late]}
  - {expr: *firing, eval_time: 20m}
  - expr: *firing
    eval_time: 36m
    exp_samples:
    - {labels: 'ALERTS{alertname="FiveSpotEdgeLate", alertstate="firing", severity="none", edge="cleanup"}', value: 1}
  - {expr: *firing, eval_time: 52m}

- name: late transitions from before a one-hour Prometheus outage do not alert
  interval: 1m
  input_series:
  - *leader
  - {series: 'process_start_time_seconds{instance="a"}', values: '0 _x60 0x30'}
  - {series: 'caap5spot_edge_lateness_seconds_count{edge="activation", instance="a"}', values: '1 _x60 4x19 5x10'}
  - {series: 'caap5spot_edge_lateness_seconds_bucket{edge="activation", instance="a", le="30"}', values: '0 _x60 0x30'}
  promql_expr_test:
  - {expr: *firing, eval_time: 62m}
  - {expr: *firing, eval_time: 80m}
  - {expr: *firing, eval_time: 82m, exp_samples: [*late]}

- name: two replicas wait for a Lease that was not released, then one acquires it
  interval: 1m
  input_series:
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot", instance="a"}', values: '1 0x20'}
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot", instance="b"}', values: '0x9 1x10'}
  - {series: 'leader_election_master_status{name="somebody-else"}', values: '1x20'}
  promql_expr_test:
  - {expr: *firing, eval_time: 5m}
  - expr: *firing
    eval_time: 6m
    exp_samples:
    - &leaderless {labels: 'ALERTS{alertname="FiveSpotWithoutLeader", alertstate="firing", severity="critical"}', value: 1}
  - {expr: *firing, eval_time: 10m}

- name: there is no manager
  interval: 1m
  input_series:
  - {series: 'up{job="other"}', values: '1x20'}
  promql_expr_test:
  - {expr: *firing, eval_time: 4m}
  - {expr: *firing, eval_time: 5m, exp_samples: [*leaderless]}

- name: a manager without leader election
  interval: 1m
  input_series:
  - {series: 'caap5spot_scheduledmachines{phase="Active"}', values: '3x20'}
  promql_expr_test:
  - {expr: *firing, eval_time: 10m}

- name: of two management clusters one loses its manager and one is late; Cluster API's own job scrapes them, too
  interval: 1m
  input_series:
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot", cluster="a", job="caap5spot-manager", instance="p", pod="p"}', values: '1x10 stale'}
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot", cluster="a", job="capi-providers", instance="1:8443", pod="p"}', values: '1x10 stale'}
  - {series: 'caap5spot_scheduledmachines{phase="Active", cluster="a", job="caap5spot-manager", instance="p", pod="p"}', values: '3x10 stale'}
  - {series: 'caap5spot_scheduledmachines{phase="Active", cluster="a", job="capi-providers", instance="1:8443", pod="p"}', values: '3x10 stale'}
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot", cluster="b", job="caap5spot-manager", instance="q", pod="q"}', values: '1x1600'}
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot", cluster="b", job="capi-providers", instance="2:8443", pod="q"}', values: '1x1600'}
  - {series: 'caap5spot_scheduledmachines{phase="Active", cluster="b", job="caap5spot-manager", instance="q", pod="q"}', values: '3x1600'}
  - {series: 'caap5spot_object_problem{problem="MachineMissing", cluster="b", job="caap5spot-manager", instance="q", pod="q"}', values: '1x1600'}
  - {series: 'caap5spot_object_problem{problem="MachineMissing", cluster="b", job="capi-providers", instance="2:8443", pod="q"}', values: '1x1600'}
  - {series: 'process_start_time_seconds{cluster="b", job="caap5spot-manager", instance="q", pod="q"}', values: '0x1600'}
  - {series: 'process_start_time_seconds{cluster="b", job="capi-providers", instance="2:8443", pod="q"}', values: '0x1600'}
  - {series: 'caap5spot_edge_lateness_seconds_count{edge="cleanup", cluster="b", job="caap5spot-manager", instance="q", pod="q"}', values: '0x13 1x1600'}
  - {series: 'caap5spot_edge_lateness_seconds_count{edge="cleanup", cluster="b", job="capi-providers", instance="2:8443", pod="q"}', values: '0x13 1x1600'}
  - {series: 'caap5spot_edge_lateness_seconds_bucket{edge="cleanup", le="30", cluster="b", job="caap5spot-manager", instance="q", pod="q"}', values: '0x1600'}
  - {series: 'caap5spot_edge_lateness_seconds_bucket{edge="cleanup", le="30", cluster="b", job="capi-providers", instance="2:8443", pod="q"}', values: '0x1600'}
  promql_expr_test:
  - expr: *firing
    eval_time: 18m
    exp_samples:
    - &leaderlessA {labels: 'ALERTS{alertname="FiveSpotWithoutLeader", alertstate="firing", severity="critical", cluster="a"}', value: 1}
    - {labels: 'ALERTS{alertname="FiveSpotEdgeLate", alertstate="firing", severity="none", edge="cleanup", cluster="b"}', value: 1}
    - &errorB {labels: 'ALERTS{alertname="FiveSpotMachineMissing", alertstate="firing", severity="warning", cluster="b"}', value: 1}
  - {expr: *firing, eval_time: 1440m, exp_samples: [*leaderlessA, *errorB]}
  - {expr: *firing, eval_time: 1455m, exp_samples: [*errorB]}

- name: a management cluster gets a label when another one joins it
  interval: 1m
  input_series:
  - {series: 'caap5spot_scheduledmachines{phase="Active"}', values: '3x10 stale'}
  - {series: 'caap5spot_scheduledmachines{phase="Active", cluster="a"}', values: '_x10 3x20'}
  - {series: 'caap5spot_scheduledmachines{phase="Active", cluster="b"}', values: '_x10 3x20'}
  promql_expr_test:
  - {expr: *firing, eval_time: 25m}

- name: of two shards with their own cluster label, one loses its manager while a host cannot be deleted
  interval: 1m
  input_series:
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot", cluster="first"}', values: '1x120'}
  - {series: 'caap5spot_observed_seconds_total{cluster="first"}', values: '0+60x120'}
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot", cluster="east"}', values: '1x20 stale'}
  - {series: 'caap5spot_observed_seconds_total{cluster="east"}', values: '0+60x20 stale'}
  - {series: 'caap5spot_object_problem{problem="HostNotDeleted", cluster="east"}', values: '1x20 stale'}
  promql_expr_test:
  - expr: *firing
    eval_time: 22m
    exp_samples:
    - {labels: 'ALERTS{alertname="FiveSpotHostNotDeleted", alertstate="firing", severity="warning", cluster="east"}', value: 1}
  - expr: *firing
    eval_time: 2h
    exp_samples:
    - {labels: 'ALERTS{alertname="FiveSpotWithoutLeader", alertstate="firing", severity="critical", cluster="east"}', value: 1}
