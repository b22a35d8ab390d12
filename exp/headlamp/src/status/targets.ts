import { maxBy, sortBy, uniq } from 'lodash';
import type { BookingTarget, Override } from '../api/types';
import { type Capacity, isScheduled } from './capacity';
import type { ClusterRow } from './fleet';
import type { MachineView } from './machines';
import type { PoolView } from './pools';
import type { Report } from './reports';
import { parseSize, type Size } from './sizes';
import { needsAttention } from './verdict';

/** What a Booking does to one pool or ScheduledMachine. */
export interface Effect {
  capacity: Capacity;
  /** The number of Machines that it should have now. */
  machines: number;
  /** Its size during the Booking. Absent if the manager does not publish it. */
  booked?: Size;
  /** The overrides of the booked schedules. */
  overrides: Override[];
}

export interface Choice {
  label: string;
  target: BookingTarget;
  effects: Effect[];
}

/** Returns what a user can book in a Cluster. The order does not depend on what is running. */
export function choicesOf({ pools, machines }: ClusterRow): Choice[] {
  const scheduled = pools.filter(isScheduled);
  const reports = scheduled.flatMap(pool => pool.reports).filter(canBeBooked);
  const names = uniq(reports.map(report => report.schedule.metadata.name)).sort();
  const byName = names.map(name => ({
    label: `ScheduledPool ${name}`,
    target: { scheduledPool: name },
    effects: scheduled.flatMap(pool => effectOfSchedule(pool, name) ?? []),
  }));
  const byDefault = {
    label: 'All scheduled pools',
    target: {},
    effects: scheduled.flatMap(pool => defaultEffect(pool) ?? []),
  };
  const repeatsDefault =
    byName.length === 1 && reports.every(hasOutsideSize) && scheduled.every(pool => !pool.variable);
  return [
    byDefault,
    ...(repeatsDefault ? [] : byName),
    ...sortBy(machines, 'name').map(choiceOfMachine),
  ].filter(choice => choice.effects.length > 0);
}

/** The booked size is also absent with an earlier manager, and during a fault or a pause, which may end. */
function canBeBooked({ reason, bookedSize, verdict }: Report): boolean {
  const isUndecided = !verdict || needsAttention(verdict);
  return reason !== 'Disabled' && (bookedSize !== undefined || isUndecided);
}

function hasOutsideSize(report: Report): boolean {
  return report.schedule.spec.outside !== undefined;
}

function defaultEffect(pool: PoolView): Effect | undefined {
  const reports = pool.reports.filter(canBeBooked).filter(hasOutsideSize);
  const applies = reports.length > 0 || pool.variable || pool.reports.length === 0;
  return applies ? effectOn(pool, reports, pool.variable?.replicas?.inside) : undefined;
}

function effectOfSchedule(pool: PoolView, name: string): Effect | undefined {
  const reports = pool.reports.filter(report => report.schedule.metadata.name === name);
  return reports.length > 0 ? effectOn(pool, reports) : undefined;
}

function effectOn(pool: PoolView, reports: Report[], sizeOfVariable?: number): Effect {
  const texts = [...reports.map(report => report.bookedSize), sizeOfVariable?.toString()];
  const sizes = texts.filter(text => text !== undefined).map(parseSize);
  return {
    capacity: pool,
    machines: pool.pool.spec.replicas ?? 0,
    booked: maxBy(sortBy(sizes, 'max').reverse(), 'min'),
    overrides: reports.flatMap(report => report.override ?? []),
  };
}

function choiceOfMachine(view: MachineView): Choice {
  const effect = {
    capacity: view,
    machines: view.machine.status?.machineRef ? 1 : 0,
    booked: { min: 1, max: 1 },
    overrides: view.overrides,
  };
  return {
    label: `ScheduledMachine ${view.name}`,
    target: { scheduledMachine: view.name },
    effects: [effect],
  };
}
