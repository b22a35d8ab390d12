# Unit tests of FiveSpotNodesUnusable for the series that the model of a fleet does not produce, for `promtool test rules`.
rule_files: [../../templates/alerts/5spot.yaml]
evaluation_interval: 1m
tests:
- name: without object names, an alert explains the machine time of its kind and Cluster
  interval: 1m
  input_series:
  - {series: 'caap5spot_object_machine_seconds_total{kind="ScheduledMachine", object_namespace="team", cluster_name="dead", account="missed"}', values: '0+60x130'}
  - {series: 'caap5spot_object_machines{kind="ScheduledMachine", object_namespace="team", cluster_name="dead", state="wanted"}', values: '1x130'}
  - {series: 'caap5spot_object_machines{kind="ScheduledMachine", object_namespace="team", cluster_name="dead", state="ready"}', values: '0x130'}
  - {series: 'caap5spot_object_problem{kind="ScheduledMachine", object_namespace="team", cluster_name="dead", name="a", problem="NodeMissing"}', values: '1x130'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="ScheduledMachine", object_namespace="team", cluster_name="cordoned", account="missed"}', values: '0+60x130'}
  - {series: 'caap5spot_object_machines{kind="ScheduledMachine", object_namespace="team", cluster_name="cordoned", state="wanted"}', values: '1x130'}
  - {series: 'caap5spot_object_machines{kind="ScheduledMachine", object_namespace="team", cluster_name="cordoned", state="ready"}', values: '0x130'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="ScheduledMachine", object_namespace="team", cluster_name="failing", account="missed"}', values: '0+60x130'}
  - {series: 'caap5spot_object_machines{kind="ScheduledMachine", object_namespace="team", cluster_name="failing", state="wanted"}', values: '1x130'}
  - {series: 'caap5spot_object_machines{kind="ScheduledMachine", object_namespace="team", cluster_name="failing", state="ready"}', values: '0x130'}
  - {series: 'caap5spot_object_problem{kind="ScheduledMachine", object_namespace="team", cluster_name="failing", name="b", problem="NotReady"}', values: '1x10 stale'}
  promql_expr_test:
  - expr: &unusable 'count by (cluster_name) (ALERTS{alertname="FiveSpotNodesUnusable"})'
    eval_time: 90m
    exp_samples: [{labels: '{cluster_name="failing"}', value: 1}]

- name: an alert about a selector explains the pools of its namespace, and a holiday list or a gate explains nothing
  interval: 1m
  input_series:
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="team", cluster_name="selected", name="a", account="missed"}', values: '0+60x130'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="selected", name="a", state="wanted"}', values: '1x130'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="selected", name="a", state="ready"}', values: '0x130'}
  - {series: 'caap5spot_object_problem{kind="ScheduledPool", object_namespace="team", name="all", problem="PoolScheduleNotApplied"}', values: '1x130'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="other", cluster_name="cordoned", name="b", account="missed"}', values: '0+60x130'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="other", cluster_name="cordoned", name="b", state="wanted"}', values: '1x130'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="other", cluster_name="cordoned", name="b", state="ready"}', values: '0x130'}
  - {series: 'caap5spot_object_problem{kind="SharedSchedule", object_namespace="other", name="holidays", problem="HolidaysRunningOut"}', values: '1x130'}
  - {series: 'caap5spot_object_problem{kind="NodeGate", object_namespace="other", cluster_name="cordoned", name="cni", problem="NodeGateNotReady"}', values: '1x130'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 90m, exp_samples: [{labels: '{cluster_name="cordoned"}', value: 1}]}

- name: two jobs that scrape the same manager do not double the missed time
  interval: 1m
  input_series:
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", job="one", account="missed"}', values: '0+60x130'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", job="one", state="wanted"}', values: '1x130'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", job="one", state="ready"}', values: '0x130'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", job="two", account="missed"}', values: '0+60x130'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", job="two", state="wanted"}', values: '1x130'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", job="two", state="ready"}', values: '0x130'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 70m}
  - {expr: *unusable, eval_time: 74m, exp_samples: [{labels: '{cluster_name="dev"}', value: 1}]}

- name: a new manager that finds a flapping Node Ready does not end the alert
  interval: 1m
  input_series:
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="old", account="missed"}', values: '0+60x90 stale'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="old", state="wanted"}', values: '1x90 stale'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="old", state="ready"}', values: '0x90 stale'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="new", account="missed"}', values: '_x91 0x30'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="new", state="wanted"}', values: '_x91 1x30'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", pod="new", state="ready"}', values: '_x91 1x30'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 100m, exp_samples: [{labels: '{cluster_name="dev"}', value: 1}]}
  - {expr: *unusable, eval_time: 110m}

- name: a user's scaling does not explain that the remaining Nodes are unusable
  interval: 1m
  input_series:
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="scaled", cluster_name="scaled", name="a", account="missed"}', values: '0+120x100'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="scaled", cluster_name="scaled", name="a", state="wanted"}', values: '3x100'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="scaled", cluster_name="scaled", name="a", state="existing"}', values: '1x100'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="scaled", cluster_name="scaled", name="a", state="ready"}', values: '1x100'}
  - {series: 'caap5spot_object_problem{kind="MachineDeployment", object_namespace="scaled", cluster_name="scaled", name="a", problem="NeedsAttention", reason="ScaledByOthers"}', values: '1x100'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="cordoned", cluster_name="cordoned", name="a", account="missed"}', values: '0+180x100'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="cordoned", cluster_name="cordoned", name="a", state="wanted"}', values: '3x100'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="cordoned", cluster_name="cordoned", name="a", state="existing"}', values: '2x100'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="cordoned", cluster_name="cordoned", name="a", state="ready"}', values: '0x100'}
  - {series: 'caap5spot_object_problem{kind="MachineDeployment", object_namespace="cordoned", cluster_name="cordoned", name="a", problem="NeedsAttention", reason="ScaledByOthers"}', values: '1x100'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 100m, exp_samples: [{labels: '{cluster_name="cordoned"}', value: 1}]}

- name: between two windows, only switching the schedule off ends the alert, and a pause does not
  interval: 1m
  input_series:
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="off", cluster_name="off", name="a", account="missed"}', values: '0+60x80 4800x40'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="off", cluster_name="off", name="a", state="wanted"}', values: '1x80 0x40'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="off", cluster_name="off", name="a", state="ready"}', values: '0x120'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="pool", cluster_name="pool", name="a", account="missed"}', values: '0+60x80 4800x40'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="pool", cluster_name="pool", name="a", state="wanted"}', values: '1x80 0x40'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="pool", cluster_name="pool", name="a", state="ready"}', values: '0x120'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="cluster", cluster_name="cluster", name="a", account="missed"}', values: '0+60x80 4800x40'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="cluster", cluster_name="cluster", name="a", state="wanted"}', values: '1x80 0x40'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="cluster", cluster_name="cluster", name="a", state="ready"}', values: '0x120'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="selector", cluster_name="selector", name="a", account="missed"}', values: '0+60x80 4800x40'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="selector", cluster_name="selector", name="a", state="wanted"}', values: '1x80 0x40'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="selector", cluster_name="selector", name="a", state="ready"}', values: '0x120'}
  - {series: 'caap5spot_object_problem{kind="MachineDeployment", object_namespace="pool", cluster_name="pool", name="a", problem="NeedsAttention", reason="Paused"}', values: '_x85 1x35'}
  - {series: 'caap5spot_object_problem{kind="Cluster", object_namespace="cluster", cluster_name="cluster", name="cluster", problem="NeedsAttention", reason="Paused"}', values: '_x85 1x35'}
  - {series: 'caap5spot_object_problem{kind="ScheduledPool", object_namespace="selector", name="all", problem="PausedTooLong"}', values: '_x85 1x35'}
  promql_expr_test:
  - expr: *unusable
    eval_time: 115m
    exp_samples: [{labels: '{cluster_name="pool"}', value: 1}, {labels: '{cluster_name="cluster"}', value: 1}, {labels: '{cluster_name="selector"}', value: 1}]

- name: the alert stays while no manager runs, until a new manager reports the repair
  interval: 1m
  input_series:
  - {series: 'leader_election_master_status{name="controller-leader-election-caap5spot"}', values: '1x80 stale _x58 1x20'}
  - {series: 'caap5spot_object_machine_seconds_total{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", account="missed"}', values: '0+60x80 stale'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", state="wanted"}', values: '1x80 stale _x60 1x18'}
  - {series: 'caap5spot_object_machines{kind="MachineDeployment", object_namespace="team", cluster_name="dev", name="a", state="ready"}', values: '0x80 stale _x60 1x18'}
  promql_expr_test:
  - {expr: *unusable, eval_time: 141m, exp_samples: [{labels: '{cluster_name="dev"}', value: 1}]}
  - {expr: *unusable, eval_time: 142m}
