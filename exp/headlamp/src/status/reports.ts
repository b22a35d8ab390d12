import { sumBy } from 'lodash';
import type { PoolKind, PoolReport, ScheduledPool } from '../api/types';
import { conditionOf, type Finding, lookUpReady, worst } from './health';
import { checkOutdated, outdated } from './outdated';

/** The status of one pool, according to one of its ScheduledPools. */
export interface Report extends PoolReport {
  key: string;
  schedule: ScheduledPool;
  isCurrent: boolean;
  finding: Finding;
}

export function poolKey(namespace: string, kind: PoolKind, name: string): string {
  return `${namespace}/${kind}/${name}`;
}

/** Returns the reports about the listed and the grouped pools of a ScheduledPool. */
export function reportsOf(schedule: ScheduledPool, now: number): Report[] {
  const { poolStatuses = [], omittedPoolGroups = [], pools, readyNodes } = schedule.status ?? {};
  const grouped = omittedPoolGroups.flatMap(group => group.names.map(name => ({ ...group, name })));
  const all = [...poolStatuses, ...grouped];
  // After a rollback that keeps the CRD, the earlier manager updates only the totals.
  const contradictsTotals = all.length === pools && sumBy(all, 'readyNodes') !== readyNodes;
  const abandoned = contradictsTotals
    ? outdated('The manager does not update the status of each pool. Upgrade the provider.')
    : undefined;
  return all.map(report => {
    const stale = checkOutdated(schedule, now, report) ?? abandoned;
    return {
      ...report,
      key: poolKey(schedule.metadata.namespace, report.kind, report.name),
      schedule,
      isCurrent: !stale,
      finding: stale ?? lookUpReport(schedule, report, now),
    };
  });
}

function lookUpReport(schedule: ScheduledPool, report: PoolReport, now: number): Finding {
  const whole = conditionOf(schedule, 'Ready');
  // The age of the condition applies only to the pools that cause it.
  const isCause = whole?.reason === report.reason && report.message !== undefined;
  const lastTransitionTime = isCause ? whole.lastTransitionTime : undefined;
  const ready = lookUpReady(
    { ...report, status: report.ready, lastTransitionTime },
    now,
    report.outcome
  );
  if (!report.nodesWithoutMachine) {
    return ready;
  }
  const message = conditionOf(schedule, 'NodeLeftBehind')?.message;
  return worst([
    ready,
    lookUpReady({ status: 'False', reason: 'NodeWithoutMachine', message }, now),
  ]);
}
