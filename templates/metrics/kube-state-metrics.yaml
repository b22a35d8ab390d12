# Configures kube-state-metrics to export the state of this provider's objects, as Cluster API's configuration
# (core/config/metrics in its repository) does for its kinds. See docs/monitoring.md for installation.
kind: CustomResourceStateMetrics
spec:
  resources:
  - groupVersionKind: {group: 5spot.finos.org, version: v1alpha1, kind: ScheduledMachine}
    metricNamePrefix: caap5spot_scheduledmachine
    errorLogV: 4 # New objects have no status yet; do not log that as an error.
    labelsFromPath: &object
      name: [metadata, name]
      namespace: [metadata, namespace]
    metrics:
    - name: info
      help: Always 1. The labels hold the ScheduledMachine's Cluster, time zone and Node, if it has one.
      each:
        type: Info
        info:
          labelsFromPath:
            cluster_name: [spec, clusterName]
            timezone: [spec, schedule, timezone]
            node: [status, nodeRef, name]
    - name: status_phase
      help: 1 for the current phase of the ScheduledMachine, 0 for the other phases.
      each:
        type: StateSet
        stateSet:
          labelName: phase
          path: [status, phase]
          list: [Pending, Active, ShuttingDown, Inactive, Disabled, Terminated, Error]
    - name: status_next_change
      help: Unix time of the next schedule transition.
      each: {type: Gauge, gauge: {path: [status], valueFrom: [nextChange]}}
    - name: status_condition
      help: &condition 1 for the current status of the condition, 0 for the other statuses.
      each: &conditions
        type: StateSet
        stateSet:
          labelName: status
          labelsFromPath: {type: [type]}
          path: [status, conditions]
          valueFrom: [status]
          list: ["True", "False", Unknown]
    - name: status_condition_last_transition_time
      help: &transition Unix time at which the status of the condition last changed.
      each: &transitions
        type: Gauge
        gauge:
          labelsFromPath: {type: [type], status: [status]}
          path: [status, conditions]
          valueFrom: [lastTransitionTime]

  - groupVersionKind: {group: 5spot.finos.org, version: v1alpha1, kind: AetherAddon}
    metricNamePrefix: caap5spot_aetheraddon
    errorLogV: 4
    labelsFromPath: *object
    metrics:
    - name: status_clusters
      help: Number of Clusters that the AetherAddon selects.
      each: {type: Gauge, gauge: {path: [status], valueFrom: [clusters]}}
    - name: status_clusters_updated
      help: Number of Clusters that have received the current spec of the AetherAddon.
      each: {type: Gauge, gauge: {path: [status], valueFrom: [updatedClusters]}}
    - name: status_clusters_ready
      help: Number of Clusters in which Aether is Ready.
      each: {type: Gauge, gauge: {path: [status], valueFrom: [readyClusters]}}
    - {name: status_condition, help: *condition, each: *conditions}
    - {name: status_condition_last_transition_time, help: *transition, each: *transitions}

  # An AetherInstallation has the same name as its Cluster.
  - groupVersionKind: {group: 5spot.finos.org, version: v1alpha1, kind: AetherInstallation}
    metricNamePrefix: caap5spot_aetherinstallation
    errorLogV: 4
    labelsFromPath: *object
    metrics:
    - name: info
      help: Always 1. The labels hold the name of the AetherAddon and the desired Aether release.
      each:
        type: Info
        info:
          labelsFromPath:
            addon: [spec, addonName]
            release: [spec, release]
    - name: status_agents_desired
      help: Number of Nodes that should run an Aether agent.
      each: {type: Gauge, gauge: {path: [status, agents], valueFrom: [desired]}}
    - name: status_agents_ready
      help: Number of Nodes whose Aether agent is Ready.
      each: {type: Gauge, gauge: {path: [status, agents], valueFrom: [ready]}}
    - {name: status_condition, help: *condition, each: *conditions}
    - {name: status_condition_last_transition_time, help: *transition, each: *transitions}

  - groupVersionKind: {group: 5spot.finos.org, version: v1alpha1, kind: ScheduledPool}
    metricNamePrefix: caap5spot_scheduledpool
    errorLogV: 4
    labelsFromPath: *object
    metrics:
    - name: info
      help: Always 1. The label holds the ScheduledPool's Cluster, if it names one.
      each: {type: Info, info: {labelsFromPath: {cluster_name: [spec, clusterName]}}}
    - name: status_next_change
      help: Unix time of the next schedule transition.
      each: {type: Gauge, gauge: {path: [status], valueFrom: [nextChange]}}
    - {name: status_condition, help: *condition, each: *conditions}
    - {name: status_condition_last_transition_time, help: *transition, each: *transitions}

  - groupVersionKind: {group: 5spot.finos.org, version: v1alpha1, kind: SharedSchedule}
    metricNamePrefix: caap5spot_sharedschedule
    errorLogV: 4
    labelsFromPath: *object
    metrics:
    - name: status_users
      help: Number of objects that use the SharedSchedule.
      each: {type: Gauge, gauge: {path: [status], valueFrom: [users]}}
    - {name: status_condition, help: *condition, each: *conditions}
    - {name: status_condition_last_transition_time, help: *transition, each: *transitions}

  - groupVersionKind: {group: 5spot.finos.org, version: v1alpha1, kind: ScheduleOverride}
    metricNamePrefix: caap5spot_scheduleoverride
    errorLogV: 4
    labelsFromPath: *object
    metrics:
    - name: info
      help: Always 1. The label holds the state that the ScheduleOverride requests.
      each: {type: Info, info: {labelsFromPath: {state: [spec, state]}}}
    - name: spec_until
      help: Unix time at which the ScheduleOverride expires.
      each: {type: Gauge, gauge: {path: [spec], valueFrom: [until]}}

  # CI jobs create many Bookings, so each has few series.
  - groupVersionKind: {group: 5spot.finos.org, version: v1alpha1, kind: Booking}
    metricNamePrefix: caap5spot_booking
    errorLogV: 4
    labelsFromPath: *object
    metrics:
    - name: info
      help: Always 1. The label holds the booked Cluster.
      each: {type: Info, info: {labelsFromPath: {cluster_name: [spec, clusterName]}}}
    - name: spec_until
      help: Unix time at which the Booking ends.
      each: {type: Gauge, gauge: {path: [spec], valueFrom: [until]}}
    - {name: status_condition, help: *condition, each: *conditions}

  - groupVersionKind: {group: 5spot.finos.org, version: v1alpha1, kind: NodeGate}
    metricNamePrefix: caap5spot_nodegate
    errorLogV: 4
    labelsFromPath: *object
    metrics:
    - {name: status_condition, help: *condition, each: *conditions}
    - {name: status_condition_last_transition_time, help: *transition, each: *transitions}
