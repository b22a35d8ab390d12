import { pick, sumBy } from 'lodash';
import type { Override, Pool, PoolKind, PoolReport, ScheduledPool, Verdict } from '../api/types';
import {
  announcedChanges,
  type Context,
  lastWrite,
  outOfDate,
  overdueProgress,
  publishedVerdict,
  type Reading,
  readStatus,
} from './current';
import { fromFaults, fromReady } from './fallback';
import { worst } from './verdict';

/** The status of one pool, according to one of its ScheduledPools. */
export interface Report extends PoolReport {
  key: string;
  schedule: ScheduledPool;
  override?: Override;
  /** True if the manager has updated the totals of the ScheduledPool, but not this report. */
  isAbandoned?: boolean;
}

export function poolKey(namespace: string, kind: PoolKind, name: string): string {
  return `${namespace}/${kind}/${name}`;
}

/** Returns the reports about the listed and the grouped pools of a ScheduledPool. */
export function reportsOf(schedule: ScheduledPool): Report[] {
  const { poolStatuses = [], omittedPoolGroups = [], pools, readyNodes } = schedule.status ?? {};
  const grouped = omittedPoolGroups.flatMap(({ names, ...group }) =>
    names.map(name => ({ ...group, name }))
  );
  const all = [...poolStatuses, ...grouped].map(entry => ({
    ...entry,
    key: poolKey(schedule.metadata.namespace, entry.kind, entry.name),
    schedule,
  }));
  if (publishedVerdict(schedule)) {
    return all.map(report => ({ ...report, override: schedule.status?.override }));
  }
  // After a rollback that keeps the CRD, the fields that the earlier manager does not know remain.
  const isAbandoned = all.length === pools && sumBy(all, 'readyNodes') !== readyNodes;
  return all.map(report => ({
    ...pick(report, 'key', 'schedule', 'kind', 'wantedNodes', 'readyNodes', 'nodesWithoutMachine'),
    ...pick(report, 'nextChange', 'ready', 'reason', 'message', 'outcome'),
    nextSizeTime: report.nextChange,
    isAbandoned,
  }));
}

/** Returns the number of pools for which the status of a ScheduledPool has no room. */
export function unlistedPoolsOf({ status }: ScheduledPool): number {
  if (!status?.poolStatuses) {
    return 0;
  }
  const grouped = sumBy(status.omittedPoolGroups, group => group.names.length);
  return Math.max((status.pools ?? 0) - status.poolStatuses.length - grouped, 0);
}

export function readReport(report: Report, pool: Pool, context: Context): Reading {
  if (report.isAbandoned) {
    return outOfDate('The manager does not update the status of each pool. Upgrade the provider.');
  }
  const owed = [
    ...announcedChanges(report, context.now),
    ...overdueProgress(report.schedule, context.now),
  ];
  const counted = pool.status?.readyReplicas;
  if (counted !== undefined && report.readyNodes > counted) {
    owed.push({
      since: Math.max(lastWrite(pool), lastWrite(report.schedule)),
      message: `The status counts more Ready Nodes (${report.readyNodes}) than Cluster API (${counted}).`,
    });
  }
  return readStatus(report.schedule, verdictOf(report, pool), context, owed);
}

function verdictOf(report: Report, pool: Pool): Verdict {
  const { verdict, schedule } = report;
  if (verdict) {
    return { ...verdict, message: verdict.message ?? report.message };
  }
  return worst([
    fromReady(schedule, { ...report, status: report.ready }, report.outcome),
    fromFaults(schedule, ['Paused', 'ExceptionsCurrent']),
    report.nodesWithoutMachine ? fromFaults(schedule, ['NodeLeftBehind']) : undefined,
    fromFaults(pool, ['ReplicasScheduled', 'ScheduleAtRisk'], schedule),
  ]);
}
