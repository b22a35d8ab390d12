import { pick, sumBy } from 'lodash';
import type { Override, Pool, PoolKind, PoolReport, ScheduledPool } from '../api/types';
import {
  announcedChanges,
  type Context,
  lastWrite,
  overdueProgress,
  publishedVerdict,
  type Reading,
  readStatus,
} from './current';

/** The status of one pool, according to one of its ScheduledPools. */
export interface Report extends PoolReport {
  key: string;
  schedule: ScheduledPool;
  override?: Override;
}

export function poolKey(namespace: string, kind: PoolKind, name: string): string {
  return `${namespace}/${kind}/${name}`;
}

/** Returns the reports about the listed and the grouped pools of a ScheduledPool. */
export function reportsOf(schedule: ScheduledPool): Report[] {
  const { poolStatuses = [], omittedPoolGroups = [] } = schedule.status ?? {};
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
  // The verdicts and sizes of the pools are as outdated as the verdict on the ScheduledPool.
  return all.map(report =>
    pick(report, 'key', 'schedule', 'kind', 'wantedNodes', 'readyNodes', 'reason')
  );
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
  const { verdict, message } = report;
  const complete = verdict && { ...verdict, message: verdict.message ?? message };
  return readStatus(report.schedule, complete, context, owed);
}
