# Unit tests of templates/alerts/aether.yaml for `promtool test rules`. Each test checks the complete set of
# firing alerts, so it also catches unexpected ones.
rule_files: [../../templates/alerts/aether.yaml]
evaluation_interval: 1m
tests:
- name: a Node is gated for more than ten minutes, and one guard has run for only five
  interval: 1m
  input_series:
  - {series: 'aether_guard_longest_gated_seconds{cluster="a", instance="guard-1"}', values: '0+60x11 0x5'}
  - {series: 'aether_guard_longest_gated_seconds{cluster="a", instance="guard-2"}', values: '_x6 0+60x5 0x5'}
  - {series: 'aether_guard_longest_gated_seconds{cluster="b", instance="guard-1"}', values: '0x20'}
  promql_expr_test:
  - {expr: &firing 'ALERTS{alertstate="firing"}', eval_time: 10m}
  - expr: *firing
    eval_time: 11m
    exp_samples:
    - {labels: 'ALERTS{alertname="AetherNodeGated", alertstate="firing", severity="warning", cluster="a"}', value: 1}
  - {expr: *firing, eval_time: 12m}

- name: agents are missing on more Nodes than maxClosed allows, and only briefly in another cluster
  interval: 1m
  input_series:
  - {series: 'aether_guard_held_open_nodes{cluster="a", instance="guard-1", reason="MaxClosed"}', values: '0 8x10'}
  - {series: 'aether_guard_held_open_nodes{cluster="a", instance="guard-2", reason="MaxClosed"}', values: '0 8x10'}
  - {series: 'aether_guard_held_open_nodes{cluster="b", instance="guard-1", reason="MaxClosed"}', values: '0 1 0x10'}
  promql_expr_test:
  - {expr: *firing, eval_time: 5m}
  - expr: *firing
    eval_time: 6m
    exp_samples:
    - {labels: 'ALERTS{alertname="AetherNodesHeldOpen", alertstate="firing", severity="critical", cluster="a", reason="MaxClosed"}', value: 1}

- name: one agent cannot restore the plugin, another can
  interval: 1m
  input_series:
  - {series: 'aether_agent_chained{instance="a"}', values: '1 0x10'}
  - {series: 'aether_agent_chained{instance="b"}', values: '1 0 0 1x10'}
  - {series: 'aether_guard_gated_nodes{instance="guard"}', values: '0x10'}
  promql_expr_test:
  - {expr: *firing, eval_time: 5m}
  - expr: *firing
    eval_time: 6m
    exp_samples:
    - {labels: 'ALERTS{alertname="AetherAgentUnchained", alertstate="firing", severity="warning", instance="a"}', value: 1}

- name: one installer removes the plugin every two minutes, another four times during an upgrade
  interval: 1m
  input_series:
  - {series: 'aether_agent_conflist_reasserts_total{instance="a"}', values: '0 0 1 1 2 2 3 3 4 4 5 5 6 6 7 7 8 8 9 9 10'}
  - {series: 'aether_agent_conflist_reasserts_total{instance="b"}', values: '0 0 4x20'}
  promql_expr_test:
  - {expr: *firing, eval_time: 8m}
  - expr: *firing
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="AetherPluginTakenOut", alertstate="firing", severity="warning", instance="a"}', value: 1}

- name: CNI calls fail repeatedly on one Node, and three times on another
  interval: 1m
  input_series:
  - {series: 'aether_agent_cni_failures_total{instance="a", command="ADD", cause="InvalidNetNS"}', values: '_ 1+1x20'}
  - {series: 'aether_agent_cni_failures_total{instance="b", command="ADD", cause="InvalidNetNS"}', values: '_ 1 2 4x20'}
  promql_expr_test:
  - {expr: *firing, eval_time: 3m}
  - expr: *firing
    eval_time: 15m
    exp_samples:
    - labels: 'ALERTS{alertname="AetherPluginFailing", alertstate="firing", severity="warning", instance="a", command="ADD", cause="InvalidNetNS"}'
      value: 1

- name: one cluster has no guard; another one has, a third has no Aether, and the manager guards a fourth
  interval: 1m
  input_series:
  - {series: 'aether_agent_chained{cluster="a", instance="1"}', values: '1x20'}
  - {series: 'aether_agent_chained{cluster="a", instance="2"}', values: '1x20'}
  - {series: 'aether_guard_gated_nodes{cluster="a", instance="guard"}', values: '0 0 stale'}
  - {series: 'aether_agent_chained{cluster="b", instance="1"}', values: '1x20'}
  - {series: 'aether_guard_gated_nodes{cluster="b", instance="guard"}', values: '3x20'}
  - {series: 'up{cluster="c"}', values: '1x20'}
  - {series: 'aether_agent_managed{cluster="a", instance="1"}', values: '0x20'}
  - {series: 'aether_agent_chained{cluster="d", instance="1"}', values: '1x20'}
  - {series: 'aether_agent_managed{cluster="d", instance="1"}', values: '1x20'}
  promql_expr_test:
  - {expr: *firing, eval_time: 6m}
  - expr: *firing
    eval_time: 7m
    exp_samples:
    - {labels: 'ALERTS{alertname="AetherGuardMissing", alertstate="firing", severity="critical", cluster="a"}', value: 1}
