// Compares and labels verdicts. Only the manager decides which severity a reason has.

import { sortBy } from 'lodash';
import { type Condition, type Resource, severities, type Verdict } from '../api/types';

export const healthy: Verdict = { severity: 'OK' };

export function rankOf(verdict: Verdict): number {
  return severities.indexOf(verdict.severity);
}

export function isOK(verdict: Verdict): boolean {
  return verdict.severity === 'OK';
}

export function needsAttention(verdict: Verdict): boolean {
  return rankOf(verdict) >= severities.indexOf('Warning');
}

/** Normal progress has no urgency, so that a row stays in place while its Nodes start. */
export function urgencyOf({ verdict }: { verdict: Verdict }): number {
  return needsAttention(verdict) ? rankOf(verdict) : 0;
}

/** Moves the entries that need attention to the front. Equally urgent ones keep their order. */
export function urgentFirst<T extends { verdict: Verdict }>(all: T[]): T[] {
  return sortBy(all, each => -urgencyOf(each));
}

/** Returns the first of the worst verdicts. */
export function worst(verdicts: (Verdict | undefined)[]): Verdict {
  const present = verdicts.filter(verdict => verdict !== undefined);
  return present.reduce((a, b) => (rankOf(b) > rankOf(a) ? b : a), present[0] ?? healthy);
}

/** Returns the verdict with a message that names its object. */
export function withSubject(about: { kind: string; name: string; verdict: Verdict }): Verdict {
  const subject = `${about.kind} ${about.name}`;
  const message = about.verdict.message || about.verdict.reason || about.verdict.severity;
  return {
    ...about.verdict,
    message: message.includes(subject) ? message : `${subject}: ${message}`,
  };
}

export function conditionOf(object: Resource | undefined, type: string): Condition | undefined {
  return object?.status?.conditions?.find(condition => condition.type === type);
}
