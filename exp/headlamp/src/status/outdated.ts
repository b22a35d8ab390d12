import type { Outcome, Resource } from '../api/types';
import { conditionOf, type Finding } from './health';

/** Allows for the manager's delay in a large fleet, and for the viewer's clock. */
const toleranceMs = 60_000;

export function outdated(message: string): Finding {
  return { health: 'Unknown', reason: 'StatusOutOfDate', message };
}

/** Returns a finding if the manager should have updated the status, or if a pause has frozen it. */
export function checkOutdated(
  object: Resource,
  now: number,
  announced: { nextChange?: string; outcome?: Outcome } = {}
): Finding | undefined {
  if (conditionOf(object, 'Paused')?.status === 'True') {
    return {
      health: 'Warning',
      reason: 'Paused',
      message: 'The status is not updated during a pause. Unpause the object or its Cluster.',
    };
  }
  const remedy = 'If this lasts, check that the manager is running.';
  if (!conditionOf(object, 'Ready')) {
    return outdated(`There is no status yet. ${remedy}`);
  }
  if (object.status?.observedGeneration !== object.metadata.generation) {
    return outdated(`The status describes an earlier spec. ${remedy}`);
  }
  const deviations = [announced.outcome?.missingNodes, announced.outcome?.unwantedHosts];
  const deadlines = deviations
    .filter(deviation => !deviation?.overdue)
    .map(deviation => deviation?.deadline);
  const missed = [announced.nextChange, ...deadlines].find(
    time => time && Date.parse(time) + toleranceMs < now
  );
  return missed ? outdated(`The status should have changed at ${missed}. ${remedy}`) : undefined;
}
