import { uniqBy } from 'lodash';
import type { BookingTarget } from '../api/types';
import type { Capacity } from './capacity';
import type { ClusterRow } from './fleet';

export interface Choice {
  label: string;
  target: BookingTarget;
  isAsleep: boolean;
}

/** Returns what a user can book in a Cluster. */
export function choicesOf({ pools, machines }: ClusterRow): Choice[] {
  const choice = (label: string, target: BookingTarget, { state }: Capacity): Choice => ({
    label,
    target,
    isAsleep: state === 'Asleep' || state === 'Stopping',
  });
  const scheduled = pools.filter(pool => pool.state !== 'No schedule');
  const bookedByDefault = scheduled.filter(
    pool =>
      pool.hasVariable ||
      pool.schedules.length === 0 ||
      pool.schedules.some(schedule => schedule.spec.outside)
  );
  const all = [
    ...bookedByDefault.map(pool => choice('All scheduled pools', {}, pool)),
    ...scheduled.flatMap(pool =>
      pool.schedules.map(({ metadata }) =>
        choice(`ScheduledPool ${metadata.name}`, { scheduledPool: metadata.name }, pool)
      )
    ),
    ...machines.map(machine =>
      choice(`ScheduledMachine ${machine.name}`, { scheduledMachine: machine.name }, machine)
    ),
  ];
  const asleep = new Set(all.filter(each => each.isAsleep).map(each => each.label));
  return uniqBy(all, 'label').map(each => ({ ...each, isAsleep: asleep.has(each.label) }));
}
