// Decides whether a status is current, by the same rule as `kubectl 5spot status`.

import { max, minBy } from 'lodash';
import type { Cluster, Condition, Outcome, Resource, Verdict } from '../api/types';
import { conditionOf, worst } from './verdict';

/** Allows for the manager's delay in a large fleet, and for the viewer's clock. */
const allowanceMs = 60_000;
/** The manager reports a problem if a schedule is not Ready for this long. */
const progressLimitMs = 20 * 60_000;

/** An update that the manager owes. */
export interface Due {
  since: number;
  message: string;
}

export interface Context {
  now: number;
  cluster?: Cluster;
}

export interface Reading {
  verdict: Verdict;
  /** False if the status is missing or out of date. */
  isCurrent: boolean;
}

/** Returns the FNV-1a hash that the manager stores in status.verdict.basis. */
export function checksumOf(conditions: Condition[]): string {
  const text = conditions.map(({ type, status, reason }) => type + status + reason).join('');
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) {
    hash = Math.imul(hash ^ byte, 0x01000193) >>> 0;
  }
  return hash.toString(16).padStart(8, '0');
}

/** Returns undefined if the verdict is missing or outdated. The sizes must then be ignored too. */
export function publishedVerdict({ status }: Resource): Verdict | undefined {
  const isPublished = status?.verdict?.basis === checksumOf(status?.conditions ?? []);
  return isPublished ? status.verdict : undefined;
}

/** Returns the time of the last write to an object, or to one of its top-level fields. */
export function lastWrite({ metadata }: Resource, field?: string): number {
  const writes = (metadata.managedFields ?? []).filter(
    entry => !field || entry.fieldsV1?.[`f:${field}`]
  );
  const times = [metadata.creationTimestamp, ...writes.map(entry => entry.time)];
  return max(times.map(time => (time ? Date.parse(time) : 0))) ?? 0;
}

/** Returns the changes that a status has announced for a time that has passed. */
export function announcedChanges(
  { nextChange, outcome }: { nextChange?: string; outcome?: Outcome },
  now: number
): Due[] {
  const deadlines = [outcome?.missingNodes, outcome?.unwantedHosts]
    .filter(deviation => !deviation?.overdue)
    .map(deviation => deviation?.deadline);
  return [nextChange, ...deadlines]
    .filter(time => time !== undefined)
    .flatMap(time => dueAfter(time, 0, now));
}

/** Returns the update that the manager owes once a delay after `start` has passed. */
export function dueAfter(start: string | undefined, delayMs: number, now: number): Due[] {
  const since = Date.parse(start ?? '') + delayMs;
  return since < now
    ? [
        {
          since,
          message: `A change was due at ${new Date(since).toISOString().replace('.000', '')}.`,
        },
      ]
    : [];
}

/** Limits the progress of a ScheduledPool or ScheduledMachine if that has no deadline of its own. */
export function overdueProgress(
  schedule: Resource<object, { outcome: Outcome }>,
  now: number
): Due[] {
  const ready = conditionOf(schedule, 'Ready');
  const outcome = schedule.status?.outcome;
  const hasDeadline = outcome?.missingNodes || outcome?.unwantedHosts;
  const mayLast = ready?.status === 'True' || ready?.reason === 'ClusterDeleting';
  if (!ready || hasDeadline || mayLast) {
    return [];
  }
  const isProgressing = publishedVerdict(schedule)?.severity === 'Progressing';
  return isProgressing ? dueAfter(ready.lastTransitionTime, progressLimitMs, now) : [];
}

function outOfDate(message: string): Reading {
  return { verdict: { severity: 'Unknown', reason: 'StatusOutOfDate', message }, isCurrent: false };
}

/** Qualifies a verdict during the allowance, and replaces it afterwards. */
export function awaitUpdate(verdict: Verdict | undefined, due: Due, now: number): Reading {
  if (now - due.since > allowanceMs) {
    return outOfDate(`${due.message} Check that the manager is running.`);
  }
  const pending: Verdict = {
    severity: 'Progressing',
    reason: 'StatusPending',
    message: 'Waiting for the manager to update the status.',
  };
  return { verdict: worst([pending, verdict]), isCurrent: true };
}

/**
 * Returns the verdict on an object, unless the manager is behind with its spec or with `owed`.
 * A status without a verdict is out of date.
 */
export function readStatus(
  object: Resource,
  verdict: Verdict | undefined,
  { now, cluster }: Context,
  owed: Due[] = []
): Reading {
  const edit = unobservedEdit(object);
  if (edit && (isPaused(object) || isPaused(cluster))) {
    const message = `${edit.message} Unpause the object or its Cluster.`;
    return {
      verdict: { severity: 'Warning', reason: 'StatusOutOfDate', message },
      isCurrent: false,
    };
  }
  if (!verdict) {
    const isNew = edit && !conditionOf(object, 'Ready');
    return isNew
      ? awaitUpdate(undefined, edit, now)
      : outOfDate('The status has no current verdict. Upgrade the provider and its CRDs.');
  }
  const due = minBy([edit, ...(isFrozen(object) ? [] : owed)], each => each?.since);
  return due ? awaitUpdate(verdict, due, now) : { verdict, isCurrent: true };
}

/** During a pause, the manager updates the verdict and the sizes, but not the counts. */
export function isFrozen(object: Resource): boolean {
  return conditionOf(object, 'Paused')?.status === 'True';
}

export function isPaused(object: Resource<object & { paused?: boolean }> | undefined): boolean {
  if (!object) {
    return false;
  }
  const isAnnotated = object.metadata.annotations?.['cluster.x-k8s.io/paused'] !== undefined;
  return isAnnotated || object.spec.paused === true || isFrozen(object);
}

function unobservedEdit(object: Resource): Due | undefined {
  if (!conditionOf(object, 'Ready')) {
    return { since: lastWrite(object, 'spec'), message: 'There is no status yet.' };
  }
  if (object.status?.observedGeneration !== object.metadata.generation) {
    return { since: lastWrite(object, 'spec'), message: 'The status describes an earlier spec.' };
  }
  return undefined;
}
