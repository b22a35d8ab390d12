# Unit tests of FiveSpotNodesUnusable for the series that the model of a fleet does not produce, for `promtool test rules`.
rule_files: [../../templates/alerts/5spot.yaml]
group_eval_order: [5spot, 5spot-problems, 5spot-manager]
evaluation_interval: 1m
tests:
- name: two jobs that scrape the same manager do not double the unusable time
  interval: 1m
  input_series:
  - &leader {series: 'leader_election_master_status{name="controller-leader-election-caap5spot"}', values: '1x200'}
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", job="one"}', values: '1x80'}
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", job="two"}', values: '1x80'}
  promql_expr_test:
  - {expr: &unusable 'count by (cluster_name) (ALERTS{alertname="FiveSpotNodesUnusable"})', eval_time: 70m}
  - {expr: *unusable, eval_time: 74m, exp_samples: &dev [{labels: '{cluster_name="dev"}', value: 1}]}

- name: without object names, the alert stays between windows, and ends if its objects are gone
  interval: 1m
  input_series:
  - *leader
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="dev"}', values: '1x80 stale'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", state="wanted"}', values: '1x80 0x50'}
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="gone"}', values: '1x80 stale'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="gone", state="wanted"}', values: '1x80 stale'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 120m, exp_samples: *dev}

- name: a new manager that finds a flapping Node Ready does not end the alert
  interval: 1m
  input_series:
  - *leader
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="old"}', values: '1x90 stale'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="old", state="wanted"}', values: '1x90 stale'}
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="new"}', values: '_x91 0x30'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="new", state="wanted"}', values: '_x91 1x30'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 100m, exp_samples: *dev}
  - {expr: *unusable, eval_time: 110m}

- name: a good minute at the end of a window does not end the alert, and a repair just before it does
  interval: 1m
  input_series:
  - *leader
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a"}', values: '1x80 0 stale'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", state="wanted"}', values: '1x130'}
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="repaired", name="a"}', values: '1x80 0x15 stale'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="repaired", name="a", state="wanted"}', values: '1x130'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 100m, exp_samples: *dev}
  - {expr: *unusable, eval_time: 130m, exp_samples: *dev}

- name: the alert stays while no manager runs, until a new manager has reported the repair for 15 minutes
  interval: 1m
  input_series:
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot"}', values: '1x80 stale _x58 1x20'}
  - {series: 'caap5spot_object_unusable_ratio{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a"}', values: '1x80 stale _x60 0x18'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", state="wanted"}', values: '1x80 stale _x60 1x18'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 141m, exp_samples: *dev}
  - {expr: *unusable, eval_time: 155m, exp_samples: *dev}
  - {expr: *unusable, eval_time: 156m}
