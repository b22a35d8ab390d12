# Unit tests of the alerts about an incomplete installation, for `promtool test rules`.
rule_files: [../../templates/alerts/5spot.yaml]
group_eval_order: [5spot, 5spot-problems, 5spot-manager]
evaluation_interval: 1m
tests:
- name: a missing permission alerts, and an installation without MachinePools does not
  interval: 1m
  input_series:
  - &leader {series: 'leader_election_master_status{name="controller-leader-election-caap5spot"}', values: '1x30'}
  - {series: 'caap5spot_api_state{resource="machines.cluster.x-k8s.io", state="Available"}', values: '1x30'}
  - {series: 'caap5spot_api_state{resource="machinepools.cluster.x-k8s.io", state="NotInstalled"}', values: '1x30'}
  - {series: 'caap5spot_api_state{resource="nodegates.5spot.finos.org", state="Forbidden"}', values: '1x10 stale'}
  promql_expr_test:
  - {expr: &firing 'ALERTS{alertstate="firing"}', eval_time: 4m}
  - expr: *firing
    eval_time: 6m
    exp_samples:
    - {labels: 'ALERTS{alertname="FiveSpotAPIUnavailable", alertstate="firing", severity="warning", resource="nodegates.5spot.finos.org", state="Forbidden"}', value: 1}
  - {expr: *firing, eval_time: 12m}

- name: policies cannot be copied for 20 minutes
  interval: 1m
  input_series:
  - *leader
  - {series: caap5spot_unretained_policies, values: '2x20 0x10'}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m}
  - expr: *firing
    eval_time: 16m
    exp_samples:
    - {labels: 'ALERTS{alertname="FiveSpotPoliciesNotRetained", alertstate="firing", severity="warning"}', value: 1}
  - {expr: *firing, eval_time: 22m}
