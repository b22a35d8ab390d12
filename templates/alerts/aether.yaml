# Prometheus alerting rules for Aether. Prometheus must scrape the guards and the agents. If it covers several
# clusters, the `cluster` label distinguishes them. Several jobs can scrape the same agent, which is
# identified by its Node name in the `instance` label.
groups:
- name: aether
  rules:
  - alert: AetherNodeGated
    expr: max by (cluster) (aether_guard_longest_gated_seconds) > 600
    labels:
      severity: warning
    annotations:
      summary: Aether's startup taint has kept new Pods off a Node for {{ $value | humanizeDuration }}.
      description: >-
        The Node has the taint aether.io/agent-not-ready. The Aether agent on the Node removes the taint once it
        can set up Pod networking. Follow the runbook to find the Node and check its agent.
      runbook_url: &runbook https://github.com/5spot/cluster-api-addon-provider-5spot/blob/main/docs/debugging-aether.md

  # The delay gives the Nodes time to pull the images when Aether is first installed.
  - alert: AetherNodesHeldOpen
    expr: max by (cluster, reason) (aether_guard_held_open_nodes) > 0
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: "{{ $value }} Nodes have no Ready Aether agent but still accept Pods (reason: {{ $labels.reason }})."
      description: >-
        Pods scheduled to these Nodes hang in ContainerCreating or run without Aether. Agents that fail together
        usually share a cause, such as their image, a setting or the CNI configuration, and recover once it is
        fixed. Check `kubectl -n aether-system describe pods` and the agents' logs.
      runbook_url: *runbook

  # The agent normally restores the plugin in the CNI configuration within seconds.
  - alert: AetherAgentUnchained
    expr: min by (cluster, instance) (aether_agent_chained) == 0
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: Aether's plugin is missing from the CNI configuration of Node {{ $labels.instance }}.
      description: >-
        The agent cannot restore the plugin, so the Node is tainted to keep new Pods off. The agent's log shows the
        file and the cause. Usually the active CNI configuration file does not support chaining a second plugin.
      runbook_url: *runbook

  # The threshold allows for an upgrade of the primary CNI, which rewrites its configuration a few times.
  - alert: AetherPluginTakenOut
    expr: max by (cluster, instance) (increase(aether_agent_conflist_reasserts_total[15m])) > 5
    labels:
      severity: warning
    annotations:
      summary: Another program keeps removing Aether's plugin from the CNI configuration of Node {{ $labels.instance }}.
      description: >-
        The agent restored the plugin {{ $value | humanize }} times in 15 minutes. Its log shows the file. Configure
        the primary CNI's installer to write that file only once. For Cilium, set cni.exclusive=false.
      runbook_url: *runbook

  - alert: AetherPluginFailing
    expr: max by (cluster, instance, command, cause) (increase(aether_agent_cni_failures_total[10m])) > 5
    labels:
      severity: warning
    annotations:
      summary: "{{ $labels.command }} calls to Aether's CNI plugin are failing on Node {{ $labels.instance }} (cause: {{ $labels.cause }})."
      description: >-
        {{ $value | humanize }} calls failed in 10 minutes. Pods on the Node may hang in ContainerCreating or
        Terminating. The agent's log shows the affected Pods and the errors.
      runbook_url: *runbook

  # An agent whose startup taint keeps returning backs off to one removal a minute.
  - alert: AetherTaintConflict
    expr: max by (cluster, instance) (increase(aether_agent_taints_removed_total[15m])) > 10
    labels:
      severity: warning
    annotations:
      summary: Another controller keeps adding Aether's startup taint to Node {{ $labels.instance }}.
      description: >-
        The agent removed the taint {{ $value | humanize }} times in 15 minutes. See the Node's TaintConflict Event.
        If the Machine's spec.taints lists the taint, set its propagation to OnInitialization.
      runbook_url: *runbook

  # With an AetherAddon, the manager stands in for the guard, and FiveSpotInstallationStuck reports a guard that fails.
  - alert: AetherGuardMissing
    expr: |
      count by (cluster) (aether_agent_chained)
      unless count by (cluster) (aether_guard_gated_nodes)
      unless count by (cluster) (aether_agent_managed == 1)
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: No aether-guard Pod is running.
      description: >-
        Nodes that reboot or lose their agent are not tainted, so Pods scheduled to them hang in
        ContainerCreating. Run `kubectl -n aether-system describe deployment aether-guard` to find the cause.
      runbook_url: *runbook
