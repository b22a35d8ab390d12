import type { Cluster, Pool, PoolKind, ScheduledPool } from '../api/types';
import { type Capacity, type Nodes, type State, stateOf } from './capacity';
import { conditionOf, type Finding, healthy, lookUpFaults, lookUpReady, worst } from './health';
import type { Report } from './reports';
import { variableOf } from './variables';

export interface PoolView extends Capacity {
  kind: PoolKind;
  pool: Pool;
  schedules: ScheduledPool[];
  /** True if the ClusterClass variable named schedule applies to the pool. */
  hasVariable: boolean;
}

type Measurement = Omit<Capacity, 'kind' | 'name'>;

const unreported: Finding = {
  health: 'Unknown',
  reason: 'NotReported',
  message:
    'The pool has a schedule, but no ScheduledPool reports its state. If this lasts, run kubectl 5spot status.',
};

export function viewPool(
  kind: PoolKind,
  pool: Pool,
  cluster: Cluster | undefined,
  reports: Report[],
  now: number
): PoolView {
  const enabled = reports.filter(report => report.reason !== 'Disabled' || !report.isCurrent);
  const scheduled = conditionOf(pool, 'ReplicasScheduled');
  const isScheduled = scheduled !== undefined && scheduled.reason !== 'Disabled';
  const hasVariable = isScheduled && variableOf(cluster, kind, pool, 'schedule') !== undefined;
  const identity = {
    kind,
    name: pool.metadata.name,
    pool,
    schedules: reports.map(report => report.schedule),
    hasVariable,
  };
  if (enabled[0]) {
    return { ...identity, ...fromReports(pool, enabled[0], enabled) };
  }
  if (hasVariable) {
    return { ...identity, ...fromReplicas(pool, now) };
  }
  if (isScheduled) {
    return { ...identity, state: 'Unknown', finding: worst([unreported, lookUpFaults(pool)]) };
  }
  return { ...identity, state: 'No schedule', nodes: replicasOf(pool), finding: healthy };
}

/** Each report covers all schedules of the pool, so the counts of the first one suffice. */
function fromReports(pool: Pool, first: Report, all: Report[]): Measurement {
  const reported = worst(all.map(report => report.finding));
  const finding = worst([reported, lookUpFaults(pool)]);
  if (all.some(report => !report.isCurrent)) {
    return { state: 'Unknown', finding };
  }
  const nodes = { wanted: first.wantedNodes, ready: first.readyNodes };
  const hasHosts =
    nodes.ready > 0 || first.reason === 'ScalingDown' || first.reason === 'HostNotDeleted';
  return {
    state: stateOfPool(pool, nodes, reported, hasHosts),
    nodes,
    nextChange: first.nextChange,
    finding,
  };
}

/** Uses Cluster API's counts, because the ClusterClass variable has no status of its own. */
function fromReplicas(pool: Pool, now: number): Measurement {
  const nodes = replicasOf(pool);
  const lastTransitionTime =
    pool.metadata.annotations?.['5spot.finos.org/scheduled-replicas']?.match(/ since (\S+)/)?.[1];
  const message = conditionOf(pool, 'ReplicasScheduled')?.message;
  const lacksNodes = nodes.ready < nodes.wanted;
  const atOrAboveSize = nodes.ready > nodes.wanted ? 'ScalingDown' : 'AtDesiredSize';
  const ready = lacksNodes
    ? lookUpReady({ status: 'False', reason: 'ScalingUp', message, lastTransitionTime }, now)
    : lookUpReady({ status: 'True', reason: atOrAboveSize, message }, now);
  return {
    state: stateOfPool(pool, nodes, ready, nodes.ready > 0),
    nodes,
    finding: worst([ready, lookUpFaults(pool)]),
  };
}

function replicasOf(pool: Pool): Nodes {
  return { wanted: pool.spec.replicas ?? 0, ready: pool.status?.readyReplicas ?? 0 };
}

/** An empty pool is awake if the autoscaler may add Nodes. */
function stateOfPool(pool: Pool, nodes: Nodes, finding: Finding, hasHosts: boolean): State {
  const state = stateOf(nodes, finding, hasHosts);
  const maximum =
    pool.metadata.annotations?.['cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size'];
  return state === 'Asleep' && Number(maximum) > 0 ? 'Awake' : state;
}
