// Reads the conditions of a manager that publishes no verdicts. It knows no reasons, so a fault is a
// Problem only if the manager calls it stalled or overdue.

import type { Condition, ConditionStatus, Outcome, Resource, Verdict } from '../api/types';
import { conditionOf, healthy, worst } from './verdict';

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
};

type Ready = Omit<Condition, 'type'>;

/** Returns the verdict on the Ready condition of an object, or of one of its pools or Clusters. */
export function fromReady(object: Resource, ready: Ready, outcome?: Outcome): Verdict {
  const { status, reason, message } = ready;
  if (status !== 'False') {
    return { severity: status === 'True' ? 'OK' : 'Unknown', reason, message };
  }
  const stalled = conditionOf(object, 'Stalled');
  const isStalled = stalled?.status === 'True' && stalled.reason === reason;
  const deviations = [outcome?.missingNodes, outcome?.unwantedHosts].filter(each => each);
  if (isStalled || outcome?.nodeLost || deviations.some(each => each?.overdue)) {
    return { severity: 'Problem', reason, message };
  }
  return { severity: deviations.length > 0 ? 'Progressing' : 'Warning', reason, message };
}

/** Returns a warning for the first of the given conditions that reports a fault. */
export function fromFaults(object: Resource, types = Object.keys(faultyStatuses)): Verdict {
  const fault = object.status?.conditions?.find(
    ({ type, status }) => types.includes(type) && status === faultyStatuses[type]
  );
  return fault ? { severity: 'Warning', reason: fault.reason, message: fault.message } : healthy;
}

export function fromConditions(object: Resource, outcome?: Outcome): Verdict {
  const ready = conditionOf(object, 'Ready');
  return worst([ready && fromReady(object, ready, outcome), fromFaults(object)]);
}
