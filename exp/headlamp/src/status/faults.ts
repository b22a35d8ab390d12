// Reads the conditions of a manager that publishes no verdicts. It judges by their status, by Stalled
// and by the deadlines, and names only the reasons for which those mislead.

import type { Condition, ConditionStatus, Outcome, Resource, Verdict } from '../api/types';
import { conditionOf, worst } from './verdict';

/** The conditions with which those managers report a fault while Ready is True. */
const faultyStatuses: Record<string, ConditionStatus> = {
  Paused: 'True',
  ObjectsValid: 'False',
  ReplicasScheduled: 'False',
  ScheduleAtRisk: 'True',
  TaintOwnershipConflict: 'True',
  NodeCordoned: 'True',
  NodeGated: 'True',
  NodeLeftBehind: 'True',
  IdleCheckFailed: 'True',
  ReclaimArmed: 'False',
  ExceptionsCurrent: 'False',
};

/** These are problems, although Ready is True and nothing stalls. */
const silentProblems = ['AboveScheduledSize', 'ExceptionsExpired'];
/** With these, Ready is Unknown only because the manager has not finished its work. */
const pendingReasons = ['ScalingPending', 'TaintsNotObserved'];

type Ready = Omit<Condition, 'type'>;

function isProblem(object: Resource, reason: string): boolean {
  const stalled = conditionOf(object, 'Stalled');
  const isStalled = stalled?.status === 'True' && stalled.reason === reason;
  return isStalled || silentProblems.includes(reason);
}

/** Returns the verdict on the Ready condition of an object, or of one of its pools or Clusters. */
export function fromReady(object: Resource, ready: Ready, outcome?: Outcome): Verdict {
  const { status, reason, message } = ready;
  if (isProblem(object, reason)) {
    return { severity: 'Problem', reason, message };
  }
  if (status === 'Unknown') {
    const severity = pendingReasons.includes(reason) ? 'Progressing' : 'Unknown';
    return { severity, reason, message };
  }
  const deviations = [outcome?.missingNodes, outcome?.unwantedHosts].filter(each => each);
  const hasFailed = outcome?.nodeLost || deviations.some(each => each?.overdue);
  if (status === 'False' && hasFailed) {
    return { severity: 'Problem', reason, message };
  }
  if (deviations.length > 0) {
    return { severity: 'Progressing', reason, message };
  }
  return { severity: status === 'True' ? 'OK' : 'Warning', reason, message };
}

/** Returns the worst fault in the given conditions. `owner` has the Stalled condition for `object`. */
export function fromFaults(
  object: Resource,
  types = Object.keys(faultyStatuses),
  owner = object
): Verdict {
  const faults = (object.status?.conditions ?? []).filter(
    ({ type, status }) => types.includes(type) && status === faultyStatuses[type]
  );
  return worst(
    faults.map(({ reason, message }) => ({
      severity: isProblem(owner, reason) ? 'Problem' : 'Warning',
      reason,
      message,
    }))
  );
}

export function fromConditions(object: Resource, outcome?: Outcome): Verdict {
  const ready = conditionOf(object, 'Ready');
  return worst([ready && fromReady(object, ready, outcome), fromFaults(object)]);
}
