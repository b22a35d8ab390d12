import {
  type Pool,
  type PoolKind,
  type ScheduledPool,
  severities,
  type Verdict,
} from '../api/types';
import { type Capacity, type Nodes, stateOf } from './capacity';
import {
  announcedChanges,
  awaitUpdate,
  type Context,
  isFrozen,
  lastWrite,
  publishedVerdict,
  readStatus,
} from './current';
import { fromFaults } from './faults';
import { readReport, type Report } from './reports';
import { variableOf } from './variables';
import { conditionOf, healthy, needsAttention, withSubject, worst } from './verdict';

export interface PoolView extends Capacity {
  kind: PoolKind;
  pool: Pool;
  /** The reports of enabled ScheduledPools come first. */
  reports: Report[];
  /** The value of the ClusterClass variable named schedule, if it applies to the pool. */
  variable?: { enabled?: boolean; replicas?: { inside?: number } };
}

/** What the ScheduledPools of a namespace report about one pool. */
export interface Sources {
  reports: Report[];
  /** The ScheduledPools that have more pools than their status can list. */
  overfull: ScheduledPool[];
}

type Measurement = Omit<Capacity, 'kind' | 'name' | 'hours' | 'overrides'>;

export function viewPool(kind: PoolKind, pool: Pool, sources: Sources, context: Context): PoolView {
  const isDisabled = (report: Report) => report.reason === 'Disabled';
  const enabled = sources.reports.filter(report => !isDisabled(report));
  const disabled = sources.reports.filter(isDisabled);
  const hours = conditionOf(pool, 'ReplicasScheduled');
  const isScheduled =
    hours !== undefined && !['Disabled', 'ControlPlanePool'].includes(hours.reason);
  const variable = isScheduled ? variableOf(context.cluster, kind, pool, 'schedule') : undefined;
  const view = {
    kind,
    name: pool.metadata.name,
    pool,
    reports: [...enabled, ...disabled],
    variable: variable as PoolView['variable'],
    hours,
    overrides: enabled.flatMap(report => report.override ?? []),
  };
  if (enabled[0]) {
    return { ...view, ...fromReports(pool, enabled[0], enabled, context) };
  }
  const own = ownVerdict(pool);
  if (variable) {
    return { ...view, ...fromReplicas(pool, own ?? estimate(pool)) };
  }
  if (isScheduled && disabled.length === 0) {
    return { ...view, ...withoutReport(pool, sources.overfull, context) };
  }
  const verdict = worst([own, ...disabled.map(each => readReport(each, pool, context).verdict)]);
  return { ...view, state: 'No schedule', nodes: replicasOf(pool), verdict };
}

/** Each report covers all schedules of the pool, so the counts and sizes of the first one suffice. */
function fromReports(pool: Pool, first: Report, all: Report[], context: Context): Measurement {
  const readings = all.map(report => readReport(report, pool, context));
  const verdict = worst(readings.map(reading => reading.verdict));
  if (readings.some(reading => !reading.isCurrent)) {
    return { state: 'Unknown', verdict };
  }
  const { size, nextSize, nextSizeTime } = first;
  const sizes = { size, nextSize, nextSizeTime };
  if (isFrozen(first.schedule)) {
    return { ...sizes, state: 'Paused', verdict };
  }
  const nodes = { wanted: first.wantedNodes, ready: first.readyNodes };
  const sleeps = size ? size === '0' : nodes.wanted === 0 && !mayAutoscale(pool);
  return { ...sizes, state: stateOf(nodes, sleeps, verdict), nodes, verdict };
}

/** Reads the verdict on a pool without a ScheduledPool, which the manager stores in a condition. */
function ownVerdict(pool: Pool): Verdict | undefined {
  const { reason, message = '', observedGeneration } = conditionOf(pool, 'ScheduleVerdict') ?? {};
  if (observedGeneration !== pool.metadata.generation) {
    return undefined; // The condition describes an earlier spec.
  }
  const severity = severities.find(each => message.startsWith(`${each}:`) || message === each);
  return severity && { severity, reason, message: message.slice(`${severity}: `.length) };
}

/** Describes a pool that has no verdict, by its conditions and the counts of Cluster API. */
function estimate(pool: Pool): Verdict {
  const { wanted, ready } = replicasOf(pool);
  const message = `${ready} of ${wanted} Nodes are Ready`;
  return worst([{ severity: ready === wanted ? 'OK' : 'Progressing', message }, fromFaults(pool)]);
}

/** Describes a scheduled pool that the status of no ScheduledPool names. */
function withoutReport(pool: Pool, overfull: ScheduledPool[], context: Context): Measurement {
  const hours = conditionOf(pool, 'ReplicasScheduled');
  const own = estimate(pool);
  if (overfull.length === 0 && hours?.reason === 'Settling') {
    // The pool keeps the size of a deleted ScheduledPool for the settling time.
    const { reason, message } = hours;
    return fromReplicas(pool, worst([{ severity: 'Progressing', reason, message }, own]));
  }
  if (overfull.length === 0) {
    // The condition's lastTransitionTime is of no use, because a new reason does not change it.
    const since = lastWrite(pool);
    const due = { since, message: 'No ScheduledPool reports the state of this scheduled pool.' };
    const { verdict } = awaitUpdate(own, due, context.now);
    return { state: 'Unknown', verdict };
  }
  const readings = overfull.map(schedule => {
    // The verdict on a ScheduledPool covers all its pools, so it can explain one that is not OK.
    const whole = publishedVerdict(schedule);
    const isExplained = whole && own.severity !== 'OK' && needsAttention(whole);
    const name = schedule.metadata.name;
    const cause = isExplained
      ? withSubject({ kind: 'ScheduledPool', name, verdict: whole })
      : healthy;
    const owed = announcedChanges(schedule.status ?? {}, context.now);
    return readStatus(schedule, whole && worst([own, cause]), context, owed);
  });
  return fromReplicas(pool, worst(readings.map(reading => reading.verdict)));
}

function fromReplicas(pool: Pool, verdict: Verdict): Measurement {
  const nodes = replicasOf(pool);
  const sleeps = nodes.wanted === 0 && !mayAutoscale(pool);
  return { state: stateOf(nodes, sleeps, verdict), nodes, verdict };
}

function replicasOf(pool: Pool): Nodes {
  return { wanted: pool.spec.replicas ?? 0, ready: pool.status?.readyReplicas ?? 0 };
}

function mayAutoscale({ metadata }: Pool): boolean {
  const maximum =
    metadata.annotations?.['cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size'];
  return Number(maximum) > 0;
}
