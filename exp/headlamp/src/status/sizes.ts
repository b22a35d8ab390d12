import { sumBy } from 'lodash';
import type { Capacity } from './capacity';

/** The bounds are equal unless the autoscaler scales the pool. */
export interface Size {
  min: number;
  max: number;
}

export function parseSize(text: string): Size {
  const [min = 0, max = min] = text.split('-').map(Number);
  return { min, max };
}

/** Returns false if only the message about the hours has the next change, as with the ClusterClass variable. */
export function hasPlan({ size, nextSizeTime }: Capacity): boolean {
  return size !== undefined || nextSizeTime !== undefined;
}

export interface Change {
  time: string;
  /** Absent unless the manager publishes the size of each pool and ScheduledMachine. */
  size?: Size;
}

/** Returns the first change of any of the pools and ScheduledMachines, with their total size then. */
export function nextChangeOf(scheduled: Capacity[]): Change | undefined {
  const time = scheduled.flatMap(each => each.nextSizeTime ?? []).sort()[0];
  if (!time) {
    return undefined;
  }
  const sizes = scheduled
    .flatMap(each => (each.nextSizeTime === time ? each.nextSize : each.size) ?? [])
    .map(parseSize);
  if (sizes.length < scheduled.length) {
    return { time };
  }
  return { time, size: { min: sumBy(sizes, 'min'), max: sumBy(sizes, 'max') } };
}
