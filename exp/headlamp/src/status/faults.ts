import type { ConditionStatus, Pool, Verdict } from '../api/types';
import { worst } from './verdict';

/** The conditions with which the manager reports a fault on a pool. */
const faultyStatuses: Record<string, ConditionStatus> = {
  ReplicasScheduled: 'False',
  ScheduleAtRisk: 'True',
};

/** Returns the first fault in the conditions of a pool that has no verdict. */
export function fromFaults(pool: Pool): Verdict {
  const faults = (pool.status?.conditions ?? []).filter(
    ({ type, status }) => status === faultyStatuses[type]
  );
  return worst(faults.map(({ reason, message }) => ({ severity: 'Warning', reason, message })));
}
