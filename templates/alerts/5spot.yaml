# Prometheus alerting rules for the manager. Prometheus must scrape the manager. If it covers several
# management clusters, the `cluster` label distinguishes them. Several jobs can scrape the same manager: only
# the leader exports object counts, and the `pod` label distinguishes replicas.
groups:
- name: 5spot
  rules:
  # The number of schedule transitions handled more than 30 seconds late since the manager started. Prometheus
  # 3 formats the bucket bound as 30.0.
  - record: caap5spot:late_edges:total
    expr: caap5spot_edge_lateness_seconds_count - ignoring (le) caap5spot_edge_lateness_seconds_bucket{le=~"30|30.0"}

  # If the manager was down during a transition, its counter is already above zero at the first scrape, and
  # increase() misses that. So the whole counter is used for a manager that started in the last 15 minutes.
  # Older managers that reappear after a scrape gap are excluded, because their late transitions may be long
  # past.
  - alert: FiveSpotEdgeLate
    expr: |
      sum by (cluster, edge) (
        max by (cluster, pod, edge) (
          (
            caap5spot:late_edges:total unless caap5spot:late_edges:total offset 15m
            and ignoring (edge) time() - process_start_time_seconds < 900
          )
          or increase(caap5spot:late_edges:total[15m])
        )
      ) > 0
    labels:
      severity: warning
    annotations:
      summary: Machines were created or deleted more than 30 seconds behind schedule ({{ $labels.edge }}).
      description: >-
        {{ $value | humanize }} schedule transitions were late in the last 15 minutes. Either no manager was
        running, or the first attempts to create or delete the Machine failed. Check the manager's log.
      runbook_url: &runbook https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/monitoring.md#alerts

  - alert: FiveSpotEdgeMissed
    expr: time() - min by (cluster, edge) (caap5spot_next_edge_timestamp_seconds) > 300
    labels:
      severity: critical
    annotations:
      summary: A schedule transition ({{ $labels.edge }}) is overdue by {{ $value | humanizeDuration }}.
      description: >-
        The manager is the leader but has not processed the transition. Check its log and the
        workqueue_depth metric to find what is blocking it.
      runbook_url: *runbook

  - alert: FiveSpotMachineMissing
    expr: max by (cluster) (caap5spot_scheduledmachines{phase="Error"}) > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: "{{ $value }} ScheduledMachines are in phase Error and need user action."
      description: >-
        Machines cannot be created or deleted. Run `kubectl get scheduledmachines -A` to find the
        ScheduledMachines in phase Error, and `kubectl 5spot explain NAME` to see the cause.
      runbook_url: *runbook

  # The next three alerts need no `for`, because the manager exports the metric only after a deadline.
  # last_over_time keeps them firing while the manager restarts.
  - alert: FiveSpotNodeMissing
    expr: max by (cluster, kind, object_namespace, name) (last_over_time(caap5spot_overdue_seconds{reason="NodeMissing"}[2m]))
    labels:
      severity: warning
    annotations:
      summary: "{{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.name }} has been missing a Ready, schedulable Node for {{ $value | humanizeDuration }}."
      description: >-
        A host was not created, did not join the cluster or was lost, or its Node accepts no Pods.
        Run `kubectl -n {{ $labels.object_namespace }} describe {{ $labels.kind }} {{ $labels.name }}` to see the cause.
      runbook_url: https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/troubleshooting.md#a-node-is-missing

  - alert: FiveSpotHostNotDeleted
    expr: max by (cluster, kind, object_namespace, name) (last_over_time(caap5spot_overdue_seconds{reason="HostNotDeleted"}[2m]))
    labels:
      severity: warning
    annotations:
      summary: "{{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.name }} has been unable to delete a host for {{ $value | humanizeDuration }}."
      description: >-
        The host may still incur costs, and can keep the next window from getting a Node.
        Run `kubectl -n {{ $labels.object_namespace }} describe {{ $labels.kind }} {{ $labels.name }}` to see the cause.
      runbook_url: https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/troubleshooting.md#a-host-is-past-its-deletion-deadline

  - alert: FiveSpotPausedTooLong
    expr: max by (cluster, kind, object_namespace, name) (last_over_time(caap5spot_overdue_seconds{reason="Paused"}[2m]))
    labels:
      severity: warning
    annotations:
      summary: "{{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.name }} is paused, which has delayed a start or a stop for {{ $value | humanizeDuration }}."
      description: >-
        Neither the schedule nor killSwitch takes effect while the object or its Cluster is paused.
        Run `kubectl -n {{ $labels.object_namespace }} describe {{ $labels.kind }} {{ $labels.name }}` to see the cause.
      runbook_url: https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/troubleshooting.md#a-pause-delays-the-schedule

  - alert: FiveSpotPoolScheduleNotApplied
    expr: max by (cluster) (caap5spot_scheduledpools{state="NotApplied"}) > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: "{{ $value }} ScheduledPools are not scaling their pools."
      description: >-
        The pools keep their current size at schedule transitions. Run `kubectl get scheduledpools -A -o wide` to
        find the ScheduledPools that are not Ready, and the cause.
      runbook_url: https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/api/scheduledpool.md#troubleshooting

  - alert: FiveSpotTaintConflict
    expr: max by (cluster) (caap5spot_longest_taint_conflict_seconds) > 900
    labels:
      severity: warning
    annotations:
      summary: A taint conflict has been unresolved for {{ $value | humanizeDuration }}.
      description: >-
        Another user or controller set a Node's taint to a different value than the ScheduledMachine declares.
        The manager does not overwrite it. The TaintOwnershipConflict condition shows the taint and both values.
      runbook_url: *runbook

  - alert: FiveSpotNodeHeld
    expr: max by (cluster) (caap5spot_longest_node_hold_seconds) > 600
    labels:
      severity: warning
    annotations:
      summary: A new Node has been waiting for its declared taints for {{ $value | humanizeDuration }}.
      description: >-
        The Node still has the taint startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending, which keeps
        Pods off it. The NodeHeld condition of its ScheduledMachine or Machine shows the cause and the remedy.
      runbook_url: *runbook

  - alert: FiveSpotClusterUnreachable
    expr: max by (cluster) (caap5spot_clusters{connection="down"}) > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: "{{ $value }} workload clusters are unreachable."
      description: >-
        Taints and Aether are not reconciled in these clusters, and Machine deletions are delayed. A
        ScheduledMachine whose previous Node could not be deleted gets no new Machine until the cluster is
        reachable. The NodeTainted condition of their ScheduledMachines shows the cause.
      runbook_url: *runbook

  - alert: FiveSpotHolidaysRunningOut
    expr: max by (cluster, reason) (caap5spot_expiring_sharedschedules) > 0
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: A holiday list needs later dates ({{ $labels.reason }}).
      description: >-
        The exceptions of {{ $value }} SharedSchedules run out within 30 days or have run out. Later holidays are
        treated as working days. Check the COVERS UNTIL column of `kubectl get sharedschedules -A`.
      runbook_url: *runbook

  - alert: FiveSpotInstallationStuck
    expr: max by (cluster) (caap5spot_aether_longest_unready_seconds) > 1800
    labels:
      severity: warning
    annotations:
      summary: Aether has not been Ready in a workload cluster for {{ $value | humanizeDuration }}.
      description: >-
        Run `kubectl get aetherinstallations -A -o wide` to find the cluster and the cause. A failed update also
        blocks the rollout to other Clusters; check it with `kubectl get aetheraddons -A -o wide`.
      runbook_url: *runbook

  # 1 for each management cluster that has a leader, 0 if all replicas are on standby. A manager without
  # leader election is detected by its caap5spot_scheduledmachines metric.
  - record: caap5spot:leaders:max
    expr: |
      max by (cluster) (
        leader_election_master_status{name="controller-leader-election-caap5spot"}
        or caap5spot_scheduledmachines * 0 + 1
      )

  # A cluster without a manager exports no metrics, so every cluster that had a manager in the last day is
  # expected to have one. A decommissioned cluster stops alerting after a day. A cluster without the `cluster`
  # label is ignored as soon as labeled clusters appear.
  - alert: FiveSpotWithoutLeader
    expr: |
      caap5spot:leaders:max == 0
      or last_over_time(caap5spot:leaders:max{cluster!=""}[1d]) unless caap5spot:leaders:max
      or absent(caap5spot:leaders:max) unless on () last_over_time(caap5spot:leaders:max{cluster!=""}[1d])
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: cluster-api-addon-provider-5spot has no active manager.
      description: >-
        Machines are not being created or deleted on schedule. Run `kubectl -n caap5spot-system get pods,leases`.
        If a manager is running and holds the Lease, check that Prometheus has permission to scrape it.
      runbook_url: *runbook

  # Some Cluster API installations omit MachinePools on purpose.
  - alert: FiveSpotAPIUnavailable
    expr: |
      max by (cluster, resource, state) (
        caap5spot_api_state{state!="Available"}
        unless caap5spot_api_state{resource="machinepools.cluster.x-k8s.io", state="NotInstalled"}
      )
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The manager cannot read {{ $labels.resource }} ({{ $labels.state }}).
      description: >-
        The features that need this resource are disabled. Install its CRD, or grant the manager get, list and watch on it.
      runbook_url: *runbook

  - alert: FiveSpotPoliciesNotRetained
    expr: max by (cluster) (caap5spot_unretained_policies) > 0
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: The manager cannot copy {{ $value }} of its authorization policies.
      description: >-
        Permissions may not be checked during the next upgrade. Run
        `kubectl -n default get events --field-selector reason=PolicyNotRetained` for the cause.
      runbook_url: *runbook

  - alert: FiveSpotNodeGated
    expr: max by (cluster, nodegate, cluster_name) (caap5spot_nodegate_longest_gated_seconds) > 600
    labels:
      severity: warning
    annotations:
      summary: NodeGate {{ $labels.nodegate }} has kept Pods off a Node of Cluster {{ $labels.cluster_name }} for {{ $value | humanizeDuration }}.
      description: >-
        Run `kubectl describe nodegates -A`. The problems in the status name the Node, the Pod that it waits for, and the cause.
      runbook_url: *runbook

  - alert: FiveSpotNodeGateNotReady
    expr: max by (cluster, nodegate) (caap5spot_nodegate_ready) == 0
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: NodeGate {{ $labels.nodegate }} is not Ready.
      description: >-
        Pods may be scheduled on Nodes whose DaemonSets are not ready. Run `kubectl get nodegates -A -o wide` for the cause.
      runbook_url: *runbook
