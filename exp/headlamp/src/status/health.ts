// Looks up the verdicts of the manager's package internal/health.

import type { Condition, ConditionStatus, Outcome, Resource } from '../api/types';
import { table } from './reasons.generated';

const bestToWorst = ['OK', 'Progressing', 'Warning', 'Unknown', 'Problem'] as const;
export type Health = (typeof bestToWorst)[number];

interface Verdicts {
  /** How long Ready may have its status before `late` replaces `inTime`. */
  delaySeconds: number;
  inTime: Record<ConditionStatus, Health>;
  late: Record<ConditionStatus, Health>;
  nodeLost: Record<ConditionStatus, Health>;
  /** The reason to show if the verdict is Problem. */
  failedReason?: string;
  /** The verdicts on a condition in `faults`, with and without its faulty status. */
  fault: Health;
  noFault: Health;
}

export interface ReasonTable {
  /** The conditions that can report a fault while Ready is True, with their faulty status. */
  faults: Record<string, ConditionStatus>;
  rows: (Verdicts & { reasons: string[] })[];
  /** Applies to the reasons of Cluster API and of later releases. */
  unknown: Verdicts;
}

export interface Finding {
  health: Health;
  reason: string;
  message?: string;
}

export const healthy: Finding = { health: 'OK', reason: '' };

const rows = new Map(table.rows.flatMap(row => row.reasons.map(reason => [reason, row])));

export function rankOf(finding: Finding): number {
  return bestToWorst.indexOf(finding.health);
}

export function needsAttention(finding: Finding): boolean {
  return rankOf(finding) >= bestToWorst.indexOf('Warning');
}

/** Returns the first of the worst findings. */
export function worst(findings: (Finding | undefined)[]): Finding {
  const present = findings.filter(finding => finding !== undefined);
  return present.reduce((a, b) => (rankOf(b) > rankOf(a) ? b : a), present[0] ?? healthy);
}

export function conditionOf(object: Resource | undefined, type: string): Condition | undefined {
  return object?.status?.conditions?.find(condition => condition.type === type);
}

/** Returns the verdict on a Ready condition. Without lastTransitionTime, it is never late. */
export function lookUpReady(
  ready: Omit<Condition, 'type'>,
  now: number,
  outcome?: Outcome
): Finding {
  const row = rows.get(ready.reason) ?? table.unknown;
  const age = ready.lastTransitionTime ? now - Date.parse(ready.lastTransitionTime) : 0;
  // Missing Nodes have their own deadline, at which the manager changes the reason.
  const isLate = age >= row.delaySeconds * 1000 && !outcome?.missingNodes;
  const byAge = isLate ? row.late : row.inTime;
  const health = (outcome?.nodeLost ? row.nodeLost : byAge)[ready.status];
  const reason = health === 'Problem' ? row.failedReason ?? ready.reason : ready.reason;
  return { health, reason, message: ready.message };
}

/** Returns the worst verdict on the conditions other than Ready. */
export function lookUpFaults(object: Resource): Finding {
  return worst(
    Object.entries(table.faults).map(([type, faultyStatus]) => {
      const condition = conditionOf(object, type);
      if (!condition) {
        return undefined;
      }
      const row = rows.get(condition.reason) ?? table.unknown;
      const health = condition.status === faultyStatus ? row.fault : row.noFault;
      return { health, reason: condition.reason, message: condition.message };
    })
  );
}

/** Returns the worst verdict on all conditions. */
export function lookUp(object: Resource, now: number, outcome?: Outcome): Finding {
  const ready = conditionOf(object, 'Ready');
  return worst([ready && lookUpReady(ready, now, outcome), lookUpFaults(object)]);
}
